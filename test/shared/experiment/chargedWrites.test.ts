import { expect, it } from 'vitest';
import { measureWords } from '../../../src/lab/report/measureCommand';
import { formatDistribution } from '../../../src/shared/delays/distribution';
import { durabilityOf, withFast } from '../../../src/shared/experiment/chargedWrites';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { statementOf } from '../../../src/shared/experiment/liveSettings';
import { storedExperimentSchema } from '../../../src/shared/migrations/experiment';
import { parseExperiment, parseSweep } from '../../../src/shared/sweep/experimentFile';
import { cellExperiments } from '../../../src/shared/sweep/grid';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { nameResults } from '../../../src/shared/results/naming';
import { remarksOnSettings } from '../../../src/shared/sweep/settingRemarks';
import { experimentOf as fromValues } from '../../../src/terminal/flags/experiment';
import { requireUnchanged, sweepOf, withFlags } from '../../../src/terminal/flags/sweep';
import { experimentIn, sweepIn } from '../../main/cli/raftLab';

/** Returns the values of flags, of which `--persist` also has its files. */
const valuesOf = ({ persist, ...flags }: Record<string, unknown>) => ({
  ...flags,
  ...(typeof persist === 'string' && { persist: { text: persist, files: [] } }),
});
const experimentOf = (flags) => fromValues(valuesOf(flags));

const diskOf = (experiment) =>
  `${durabilityOf(experiment)} ${formatDistribution(experiment.environment.persist)}`;

it.each([
  [{}, '', 'os 1'],
  [{ persist: '5' }, 'environment: { persist: 5 }', 'os 5'],
  [{ persist: '0' }, 'environment: { persist: 0 }', 'os 0'],
  [{ durability: 'fsync' }, 'cluster: { durability: fsync }', 'fsync 0'],
  [{ durability: 'os' }, 'cluster: { durability: os }', 'os 0'],
  [{ durability: 'memory' }, 'cluster: { durability: memory }', 'memory 0'],
])(
  'fast mode has the same disk from the flags %j, a file, its stored form and a report',
  (flags, text, disk) => {
    const experiment = experimentOf({ fast: true, ...flags });
    const words = measureWords(experiment)!;
    const reported = Object.fromEntries(
      ['durability', 'persist'].map((key) => [key, words.find((_, at) => words[at - 1] === `--${key}`)]),
    );
    const all = [
      experiment,
      parseExperiment(`fast: true\n${text}`, 'test'),
      parseExperiment(JSON.stringify(experiment), 'test'),
      experimentOf({ fast: true, ...reported }),
    ];
    expect(all.map(diskOf)).toEqual(Array(4).fill(disk));
  },
);

it.each([
  [{}, 'fsync', undefined],
  [{ persist: '0' }, 'fsync', '0'],
  [{ persist: '1' }, 'fsync', '1'],
  [{ durability: 'os', persist: '1' }, 'os', '1'],
])('a stored fast run keeps the disk of the flags %j as it was stated', (flags, durability, write) => {
  const json = JSON.stringify(experimentOf({ fast: true, ...flags }));
  for (const read of [storedExperimentSchema.parse(JSON.parse(json)), parseExperiment(json, 'test')]) {
    const { persist, ...stated } = statementOf(read);
    expect([stated.durability, persist && formatDistribution(persist)]).toEqual([durability, write]);
  }
});

it.each([
  ['os', '1', 'fsync', undefined],
  ['os', '4', 'fsync', '4'],
  ['os', '0', 'os', undefined],
  ['fsync', '4', 'fsync', '4'],
  ['memory', '0', 'memory', undefined],
])(
  'a fast run that 0.9.0 stored with %s and %s ms states %s and %s, and runs as before',
  (ran, ms, durability, write) => {
    const stored = { ...experimentOf({ durability: ran, persist: ms }), fast: true };
    const opened = storedExperimentSchema.parse(stored);
    const { persist, ...stated } = statementOf(opened);
    expect([stated.durability, persist && formatDistribution(persist)]).toEqual([durability, write]);
    expect(diskOf(opened)).toBe(`${ran} ${ms}`);
  },
);

it('a write time that is changed in an exported file counts as stated', () => {
  const exported = experimentOf({ fast: true });
  const edited = parseExperiment(JSON.stringify({ ...exported, environment: { persist: 5 } }), 'test');
  expect(statementOf(edited).persist).toEqual({ kind: 'fixed', ms: 5 });
});

it('a cell flushes if its axis gives it fsync, although the base does not', () => {
  const sweep = sweepSchema.parse({
    base: experimentOf({ fast: true }),
    axes: [{ parameter: 'durability', values: 'fsync,os' }],
  });
  expect(cellExperiments(sweep).map(diskOf)).toEqual(['fsync 1', 'os 1']);
});

it('a fast sweep of 0.9.0 resumes with the flags that began it', () => {
  const base = storedExperimentSchema.parse({
    ...experimentOf({ durability: 'os', persist: '1' }),
    fast: true,
  });
  const stored = { ...parseSweep(sweepFile('{}'), 'test'), base };
  const resumedWith = (flags) => () => {
    requireUnchanged(stored, valuesOf(flags));
  };
  expect(resumedWith({ fast: true, durability: 'os', persist: '1' })).not.toThrow();
  expect(resumedWith({ durability: 'fsync' })).toThrow('--durability');
});

it('SIGKILL mode flushes', () => {
  expect([experimentOf({}), parseExperiment('{}', 'test')].map(diskOf)).toEqual(['fsync 0', 'fsync 0']);
});

const sweepFile = (base) =>
  `axes: [{ parameter: latency, values: "5,10" }]\nstop: { trials: 10 }\nbase: ${base}`;

it.each<[string, Parameters<typeof withFlags>[1], string]>([
  ['{}', { fast: true }, 'os 1'],
  ['{ fast: true }', { fast: false }, 'fsync 0'],
  ['{ fast: true }', { durability: 'fsync' }, 'fsync 0'],
  ['{ fast: true }', { persist: '3' }, 'os 3'],
  ['{ cluster: { durability: fsync } }', { fast: true }, 'fsync 0'],
])('a sweep file with the base %s and the flags %j has the disk %s', (base, typed, disk) => {
  const flags = valuesOf(typed);
  expect(diskOf(withFlags(parseSweep(sweepFile(base), 'test', {}, flags), flags).base)).toBe(disk);
});

it('a sweep that varies the durability gets no assumed write time', () => {
  expect(diskOf(sweepOf({ fast: true, vary: ['durability=fsync,os'] } as never).base)).toBe('fsync 0');
});

it('a stored sweep that flushed resumes with flushes, also with --fast', () => {
  const stored = { ...parseSweep(sweepFile('{}'), 'test'), base: experimentSchema.parse({ fast: true }) };
  requireUnchanged(stored, { fast: true });
  expect(diskOf(withFlags(stored, { fast: true }).base)).toBe('fsync 0');
});

it.each([
  ['0', 'os 1'],
  ['4', 'os 4'],
])('switching fast mode off again restores a write time of %s ms', (persist, disk) => {
  const before = experimentOf({ persist });
  expect(diskOf(withFast(before, true))).toBe(disk);
  expect(withFast(withFast(before, true), false)).toEqual(before);
});

it.each([
  ['', '', 'fsync 1'],
  ['--persist 0', 'environment: { persist: 0 }', 'fsync 0'],
  ['--persist 0', 'assumesWrite: false', 'fsync 0'],
  ['--persist 5 --durability os', 'environment: { persist: 5 }\ncluster: { durability: os }', 'os 5'],
  ['--durability os', 'cluster: { durability: os }', 'os 0'],
  ['--durability memory', 'cluster: { durability: memory }', 'memory 0'],
])(
  'a simulation has the same disk from the flags %j, the file %j, its stored form and a report',
  (flags, text, disk) => {
    const experiment = experimentIn(`--engine simulation ${flags}`);
    const all = [
      experiment,
      parseExperiment(`engine: simulation\n${text}`, 'test'),
      parseExperiment(JSON.stringify(experiment), 'test'),
      experimentIn('', ...measureWords(experiment)!.slice(2)),
    ];
    expect(all.map(diskOf)).toEqual(Array(4).fill(disk));
  },
);

it('a simulation that 0.10.0 stored without a write time keeps 0, and says so', () => {
  const json = JSON.stringify(experimentSchema.parse({ engine: 'simulation' }));
  const stored = storedExperimentSchema.parse(JSON.parse(json));
  expect([stored, parseExperiment(json, 'test')].map(diskOf)).toEqual(['fsync 0', 'fsync 0']);
  expect(measureWords(stored)!.join(' ')).toContain('--persist 0');
  const today = experimentIn('--engine simulation');
  expect(measureWords(today)).not.toContain('--persist');
  expect(nameResults([{ experiment: stored }]).shared).toContain('disk 0 ms');
  expect(nameResults([{ experiment: today }]).shared.join()).not.toContain('disk');
});

it.each([
  ['--vary durability=fsync,os,memory', ['fsync 1', 'os 0', 'memory 0']],
  ['--vary durability=fsync,os --persist 0', ['fsync 0', 'os 0']],
  ['--vary durability=fsync,os --persist 1', ['fsync 1', 'os 1']],
  ['--vary durability=fsync,os --vary persist=0,1', ['fsync 0', 'fsync 1', 'os 0', 'os 1']],
])('the cells of a simulated sweep with %s have the disks %j', (flags, disks) => {
  expect(cellExperiments(sweepIn(`--engine simulation ${flags}`)).map(diskOf)).toEqual(disks);
});

it('a varied durability has an effect on an assumed write time', () => {
  expect(remarksOnSettings(sweepIn('--engine simulation --vary durability=fsync,os'))).toEqual([]);
});

it('a varied durability decides the write time of a file, and leaves that of a stored sweep', () => {
  const axes = [{ parameter: 'durability', values: 'fsync,os' }];
  const file = { base: { engine: 'simulation', cluster: { durability: 'os' } }, axes };
  expect(cellExperiments(parseSweep(JSON.stringify(file), 'test')).map(diskOf)).toEqual(['fsync 1', 'os 0']);
  const stored = sweepSchema.parse({ base: experimentIn('--engine simulation --durability os'), axes });
  expect(cellExperiments(stored).map(diskOf)).toEqual(['fsync 0', 'os 0']);
});

it.each<[string, Parameters<typeof withFlags>[1], string]>([
  ['{}', { engine: 'simulation' }, 'fsync 1'],
  ['{ engine: simulation }', { persist: '0' }, 'fsync 0'],
  ['{ engine: simulation }', { durability: 'os' }, 'os 0'],
  ['{ engine: simulation, cluster: { durability: os } }', { durability: 'fsync' }, 'fsync 1'],
  [
    '{ engine: simulation, assumesWrite: true, environment: { persist: 1 } }',
    { engine: 'processes' },
    'fsync 0',
  ],
])('the write time of a sweep file with the base %s follows the flags %j: %s', (base, typed, disk) => {
  const flags = valuesOf(typed);
  const instead = typed.engine && { engine: typed.engine };
  expect(diskOf(withFlags(parseSweep(sweepFile(base), 'test', instead, flags), flags).base)).toBe(disk);
});
