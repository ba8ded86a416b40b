// @module-tag slow
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { folderForSuite } from '../../folders';
import { raftLab } from './raftLab';

const folder = folderForSuite();
const CLUSTER = `--engine simulation --latency 1 --persist 1 --trials 150 --out ${folder}`;
const NOT_INJECTED = /No node stalled in these trials/g;

async function measured(flags) {
  const { out, err } = await raftLab(`measure --json ${CLUSTER} ${flags}`);
  return { ...JSON.parse(out), err };
}

async function rangesOf(...runs) {
  const path = join(folder, 'ranges.csv');
  await raftLab(`report ${runs.map(({ runFolder }) => runFolder).join(' ')} --csv ranges --out ${path}`);
  return parse(readFileSync(path), { columns: true });
}

it('stalls change no trial of a run, but make its range unstable wherever it is judged', async () => {
  const calm = await measured('--election-timeout 150-500');
  const stalled = await measured('--election-timeout 150-500 --stall 400');
  const longer = await measured('--election-timeout 1000-2000 --stall 400');
  expect(stalled.downtimeMs).toEqual(calm.downtimeMs);
  expect([calm, stalled, longer].map(({ keepsLeader }) => keepsLeader)).toEqual([undefined, false, true]);
  expect(stalled.err.match(NOT_INJECTED)).toHaveLength(1);

  expect((await rangesOf(stalled, calm)).map(({ unstable }) => unstable).sort()).toEqual(['false', 'true']);
  const { ranges } = JSON.parse(
    (await raftLab(`compare --json ${stalled.runFolder} ${longer.runFolder}`)).out,
  );
  expect(ranges.unstable.map((id) => join(folder, id))).toEqual([stalled.runFolder]);
  const report = readFileSync((await raftLab(`report ${stalled.runFolder}`)).out.trim(), 'utf8');
  expect(report).toContain('is predicted not to keep a stable leader');
  expect(report.match(NOT_INJECTED)).toHaveLength(1);
});

it('a sweep recommends a range that survives its stalls', async () => {
  const { out, err } = await raftLab(
    `sweep ${CLUSTER} --stall 400 --vary election-timeout=150-500,1000-2000`,
  );
  expect(out).toMatch(/election-timeout=1000-2000 .*\(stalls as stated\)  Recommended/);
  expect(err.match(NOT_INJECTED)).toHaveLength(1);
});

/** Writes a log with three stalls in the given number of hours. */
function stallLog(name, hours: number) {
  const lines = [0, hours / 2, hours].map(
    (hour) =>
      `{"level":"warn","ts":"2026-03-01T${String(hour).padStart(2, '0')}:00:00.000Z","msg":"slow fdatasync","took":"${1200 + hours}ms","expected-duration":"1s"}`,
  );
  writeFileSync(join(folder, name), lines.join('\n'));
  return `empirical:${join(folder, name)}`;
}

it('a log of stalls gives a flag, a file and a sweep the rate that it gives predict', async () => {
  const log = stallLog('stalls.log', 2);
  const { perDay } = JSON.parse((await raftLab(`predict --json --trials 0 --stall ${log}`)).out).stalls;
  expect(perDay).not.toBe(24);
  const file = join(folder, 'experiment.yaml');
  writeFileSync(file, 'engine: simulation\ntrials: 2\nenvironment: { stall: "empirical:stalls.log" }');
  const stored = (path) => JSON.parse(readFileSync(path, 'utf8'));
  const printed = async (words) => JSON.parse((await raftLab(`${words} --json`)).out);
  const runs = [await measured(`--stall ${log}`), await printed(`run ${file} --out ${folder}`)];
  const sweep = await printed(`sweep ${CLUSTER} --vary stall=${log}`);
  const experiments = [
    ...runs.map(({ runFolder }) => stored(join(runFolder, 'experiment.json')).experiment),
    stored(join(sweep.folder, 'sweep.json')).sweep.base,
  ];
  expect(experiments.map(({ environment }) => environment.stallsPerDay)).toEqual([perDay, perDay, perDay]);
});

const BUSY = 'test/fixtures/advise/disk/busy.metrics';

it.each([
  ['', 300],
  ['--load 20', 300],
  ['--load 1000', 1000],
  ['--clients 1 --latency 15', 300],
  ['--write-rate 5', 5],
])('with a metrics page of 300 syncs per second and "%s", predict takes %d', async (flags, rate) => {
  const { out } = await raftLab(
    `predict --nodes 3 --check-quorum --trials 0 --persist empirical:${BUSY} ${flags}`,
  );
  expect(out).toContain(`a follower’s write, at ${rate} writes per second`);
});

it('a run and a sweep keep the write rate of a metrics page, unless the sweep has a higher load', async () => {
  const disk = `--engine simulation --trials 2 --json --out ${folder} --persist empirical:${BUSY}`;
  const storedBy = async (words) => {
    const { runFolder, folder: ofSweep } = JSON.parse((await raftLab(`${words} ${disk}`)).out);
    const path = runFolder ? join(runFolder, 'experiment.json') : join(ofSweep, 'sweep.json');
    const { experiment, sweep } = JSON.parse(readFileSync(path, 'utf8'));
    return (experiment ?? sweep.base).environment.writesPerSecond;
  };
  expect(await storedBy('measure')).toBeCloseTo(300, 0);
  expect(await storedBy('sweep --vary nodes=3,5')).toBeCloseTo(300, 0);
  expect(await storedBy('sweep --vary load=10,400')).toBeUndefined();
});

it('a sweep over logs with different rates of stalls needs a rate', async () => {
  const { code, err } = await raftLab(
    `sweep ${CLUSTER} --vary stall=${stallLog('a.log', 2)},${stallLog('b.log', 8)}`,
  );
  expect([code, err]).toEqual([2, expect.stringContaining('Add --stalls-per-day')]);
});
