import { describe, expect, it } from 'vitest';
import { DEFAULT_CONDITIONS } from '../../../src/shared/experiment/conditions';
import { IDEAL } from '../../../src/shared/experiment/environment';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { planCells } from '../../../src/lab/sweep/plan';
import { clusterIn, experimentIn, raftLab, sweepIn } from './raftLab';

describe('flags describe a cluster and an experiment', () => {
  it('with defaults for omitted flags', () => {
    expect(clusterIn('')).toEqual(DEFAULT_SETTINGS);
    expect(experimentIn('')).toEqual({
      kind: 'leader-crash',
      name: 'leader-crash',
      engine: 'processes',
      cluster: DEFAULT_SETTINGS,
      environment: IDEAL,
      conditions: DEFAULT_CONDITIONS,
      crash: 'kill',
      outageMs: null,
      observeMs: null,
      trials: 100,
      precision: null,
      concurrency: 'auto',
      seed: expect.any(Number) as number,
      trialCapMs: 30_000,
    });
  });

  it('with a random seed on real nodes, and seed 1 in a simulation', () => {
    expect(new Set([1, 2, 3].map(() => experimentIn('').seed)).size).toBeGreaterThan(1);
    expect(experimentIn('--engine simulation').seed).toBe(1);
  });

  it('in fast mode, or are refused with the reason', () => {
    expect(experimentIn('--fast').fast).toBe(true);
    expect(() => experimentIn('--fast --kind steady')).toThrow(/^--fast: supports only leader-crash/);
  });

  it.each([
    ['--down 0', []],
    ['--nodes 7 --down 2', [1, 2]],
    ['--nodes 7 --down 2 --leader 1', [2, 3]],
    ['--nodes 7 --down E+B', [2, 5]],
  ])('with nodes that are already down: %s', (line, down) => {
    expect(experimentIn(line).conditions.down).toEqual(down);
  });

  it('with the same number of nodes down at every cluster size of a sweep', () => {
    const cells = planCells(sweepIn('--down 1 --vary nodes=5,9'));
    expect(cells.map(({ experiment }) => experiment.conditions.down)).toEqual([[1], [1]]);
    expect(sweepIn('--down G --vary nodes=7,9').base.conditions.down).toEqual([7]);
  });

  it('with timers that fire on a tick, which only a simulation has', () => {
    expect(experimentIn('--engine simulation --timer-quantum 75').environment.timerQuantumMs).toBe(75);
    expect(() => experimentIn('--timer-quantum 75')).toThrow(/^--timer-quantum: .*--engine simulation/);
  });

  it('of another kind, with that kind’s settings', () => {
    const line = '--engine simulation --kind leader-pause --outage 250 --candidate-timeout 30-60 --load 20';
    expect(experimentIn(line)).toMatchObject({
      kind: 'leader-pause',
      name: 'leader-pause',
      outageMs: 250,
      observeMs: null,
      conditions: { ...DEFAULT_CONDITIONS, candidateTimeout: { minMs: 30, maxMs: 60 } },
      cluster: { clientLoadPerSecond: 20 },
    });
    expect(experimentIn('--kind steady --observe 5000').observeMs).toBe(5000);
  });

  it('with every setting given', () => {
    const line =
      '--nodes 7 --election-timeout 12.5-24 --heartbeat 5 --latency uniform:30:40 --loss 0.01 --pre-vote ' +
      '--check-quorum --load 20 --durability memory --crash pause --trials 12 --concurrency 2 --seed 7 --trial-cap 500';
    expect(experimentIn(line, '--name', 'my run')).toMatchObject({
      name: 'my run',
      engine: 'processes',
      environment: IDEAL,
      cluster: {
        nodes: 7,
        electionTimeoutMinMs: 12.5,
        electionTimeoutMaxMs: 24,
        heartbeatMs: 5,
        latency: { kind: 'uniform', minMs: 30, maxMs: 40 },
        loss: 0.01,
        preVote: true,
        checkQuorum: true,
        clientLoadPerSecond: 20,
        durability: 'memory',
      },
      crash: 'pause',
      trials: 12,
      concurrency: 2,
      seed: 7,
      trialCapMs: 500,
    });
  });

  it('in virtual time, with simulated disk and timer delays', () => {
    const line = '--engine simulation --persist uniform:0:7.4 --timer-noise 0.06';
    expect(experimentIn(line)).toMatchObject({
      engine: 'simulation',
      environment: {
        ...IDEAL,
        persist: { kind: 'uniform', minMs: 0, maxMs: 7.4 },
        timerNoise: { kind: 'fixed', ms: 0.06 },
      },
    });
  });

  it('whose heartbeat follows the shortest timeout', () => {
    expect(clusterIn('--election-timeout 12-24').heartbeatMs).toBe(6);
  });

  it('in the --flag=value form too, and with a zero-width range', () => {
    expect(clusterIn('--nodes=3 --election-timeout=150-150')).toMatchObject({
      nodes: 3,
      electionTimeoutMinMs: 150,
      electionTimeoutMaxMs: 150,
    });
  });

  it.each<[string, object]>([
    ['--election-timeout 150–300', { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300 }],
    ['--election-timeout 0.15-0.3s', { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300 }],
    ['--heartbeat 50ms', { heartbeatMs: 50 }],
    ['--heartbeat 0.05s', { heartbeatMs: 50 }],
    ['--loss 5%', { loss: 0.05 }],
    ['--pre-vote --no-pre-vote', { preVote: false }],
  ])('in the forms that people write: %s', (line, cluster) => {
    expect(clusterIn(line)).toMatchObject(cluster);
  });

  it('or are refused, naming the flag that conflicts with the others', () => {
    expect(() => clusterIn('--nodes 2 --places a+b+c@1')).toThrow(
      /^--places: there are more sites than nodes/,
    );
  });

  it('with names as they were typed', () => {
    for (const name of ['1.10', '007', '1e3', '--quick']) {
      expect(experimentIn('', '--name', name).name).toBe(name);
    }
  });
});

describe('a wrong argument gets one sentence with what is allowed', () => {
  it.each<[string, string]>([
    ['up --election-timeout 300-150', 'range of milliseconds from 1 to 60000, minimum first'],
    ['up --election-timeout 0-150', 'from 1 to 60000'],
    ['up --election-timeout 150-99999', 'from 1 to 60000'],
    ['up --election-timeout fast', 'such as 150-300; got "fast"'],
    ['up --election-timeout 150', 'got "150"'],
    ['up --election-timeout 150-200-300', 'got "150-200-300"'],
    ['up --election-timeout -150-300', 'got "-150-300"'],
    ['up --election-timeout', '--election-timeout needs a value: --election-timeout <min-max>.'],
    ['up --nodes 0', 'whole number of servers from 1 to 25; got "0"'],
    ['up --nodes 26', 'from 1 to 25'],
    ['up --nodes 2.5', 'whole number'],
    ['up --nodes -3', 'from 1 to 25; got "-3"'],
    ['up --nodes three', 'got "three"'],
    ['up --nodes Infinity', 'got "Infinity"'],
    ['up --nodes', '--nodes needs a value: --nodes <n>. See raft-lab help up.'],
    ['up --nodes --pre-vote', '--nodes needs a value'],
    ['up --nodes 3 --nodes 5', '--nodes can be given only once'],
    ['up --heartbeat 0', 'a number of milliseconds from 0.5 to 60000'],
    ['up --heartbeat soon', 'got "soon"'],
    ['up --latency gamma:1:2', 'uniform:MIN:MAX'],
    ['measure --persist slow', '--persist: "slow" is not a delay'],
    [
      'measure --kind workload',
      '--load: a workload needs clients: set --load above 0, or a number of clients.',
    ],
    ['measure --kind leader-pause --trial-cap 900', '--trial-cap: the outage must end before'],
    ['up --latency uniform:40:30', 'is not a delay'],
    ['up --latency uniform:40', 'is not a delay'],
    ['up --latency -1', '"-1" is not a delay'],
    ['up --latency normal:a:b', 'is not a delay'],
    ['up --loss 2', 'a probability from 0 to 1, or a percentage such as 5%; got "2"'],
    ['up --loss -0.1', 'got "-0.1"'],
    ['up --loss 105%', 'got "105%"'],
    ['up --load -1', 'commands per second from 0 to 20000'],
    ['up --durability disk', 'fsync, os or memory; got "disk"'],
    ['up --pre-vote=maybe', '--pre-vote is a switch and takes no value'],
    ['up --colour 3', 'Unknown flag --colour for up. See raft-lab help up.'],
    ['up -n 3', 'Unknown flag -n for up.'],
    [
      'measure --election-timout 150-300',
      'Unknown flag --election-timout for measure. Did you mean --election-timeout?',
    ],
    ['measure --electionTimeout 150-300', 'Did you mean --election-timeout?'],
    ['up now', 'Unexpected argument "now". Usage: raft-lab up [flags]. See raft-lab help up.'],
    ['run', 'Missing argument. Usage: raft-lab run <file> [flags'],
    ['measure --trials 0', 'whole number from 1 to 1000000'],
    ['measure --trials many', 'got "many"'],
    ['measure --engine steam', 'processes or simulation; got "steam"'],
    ['measure --engine simulation --persist slow', '"slow" is not a delay'],
    ['measure --kind steady --outage 5', '--outage: steady has no outage'],
    ['measure --kind chaos', '--kind must be leader-crash, cold-start'],
    ['measure --timer-noise 5', '--timer-noise: base latency, processing delay, timer noise'],
    ['measure --timer-noise 0.1', 'real nodes support only durable write time'],
    ['measure --crash stab', 'kill or pause; got "stab"'],
    ['measure --concurrency 0', 'auto or a whole number of clusters from 1 to 16'],
    ['measure --concurrency 17', 'from 1 to 16'],
    ['measure --concurrency all', 'got "all"'],
    ['measure --seed 4294967296', 'from 0 to 4294967295'],
    ['measure --seed x', 'got "x"'],
    ['measure --trial-cap 5', 'from 100 to 3600000'],
    ['measure --precision 0.7', 'must be the CI half-width of the split-vote rate (0.0001 to 0.5'],
    ['measure --precision p90:5', 'p50 or p99 downtime in ms'],
    ['measure --precision 5ms', 'got "5ms"'],
    ['measure --kind steady --precision 0.01 --engine simulation', 'steady does not force an election'],
    [
      'launch',
      'Unknown command "launch". Available commands: up, measure, sweep, run, schema, runs, sweeps, label, compare, import, report, app, serve, predict, advise, diagnose, watch, check, scenario, reproduce, worker.',
    ],
    ['mesure', 'Unknown command "mesure". Did you mean measure?'],
    ['', 'Specify a command: up, measure, sweep, run, schema, runs'],
    ['predict --nodes 26', 'whole number of servers from 1 to 25'],
    ['predict --out results', 'Unknown flag --out for predict'],
    ['reproduce', 'Missing argument. Usage: raft-lab reproduce <what> [flags'],
    ['--nodes 3', 'Specify a command'],
  ])('%s', async (line, sentence) => {
    const { code, out, err } = await raftLab(line);
    expect([code, out]).toEqual([2, '']);
    expect(err).toContain(sentence);
    expect(err.trimEnd()).not.toContain('\n');
  });
});

describe('an empty value after a flag', () => {
  it.each([
    ['latency', '"" is not a delay'],
    ['loss', 'got ""'],
    ['seed', 'got ""'],
    ['election-timeout', 'got ""'],
    ['engine', 'processes or simulation; got ""'],
  ])('is not parsed as 0: --%s', (flag, sentence) => {
    expect(() => experimentIn(`--${flag}`, '')).toThrow(sentence);
  });
});
