// @module-tag slow
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { COMMANDS } from '../../../src/main/cli/commands';
import { LabError } from '../../../src/shared/basics/errors';
import { systemIdSchema } from '../../../src/shared/systems';
import { typedName } from '../../../src/terminal/commandLine/words';
import type { Sweep } from '../../../src/shared/sweep/sweep';
import { folderForSuite } from '../../folders';
import { raftLab } from './raftLab';

/** What a command hands to the code that does its slow work, which is not run. */
const handed = vi.hoisted(() => ({ work: null as unknown[] | null, isCaught: true }));
const catching = vi.hoisted(() => (real) => (...given) => {
  if (!handed.isCaught) return real(...given);
  handed.work = given;
  throw new LabError('unsupported', 'The work is not run.');
});
vi.mock('../../../src/lab/systems/systemSpawner', async (real) => {
  const module = await real<{ membersFor }>();
  return { ...module, membersFor: catching(module.membersFor) };
});
vi.mock('../../../src/tools/advisor/systemAdvice', async (real) => {
  const module = await real<{ systemAdvice }>();
  return { ...module, systemAdvice: catching(module.systemAdvice) };
});
vi.mock('../../../src/tools/advisor/computeAdvice', async (real) => {
  const module = await real<{ computeAdvice }>();
  return { ...module, computeAdvice: catching(module.computeAdvice) };
});

const folder = folderForSuite();
const inFolder = (name: string) => join(folder, name);
const FILE = inFolder('sweep.yaml');
const SWEEPS = inFolder('my sweeps');
let resumed = '';

function reallyRun(line: string, ...more: string[]) {
  handed.isCaught = false;
  return raftLab(line, ...more).finally(() => (handed.isCaught = true));
}

beforeAll(async () => {
  vi.stubEnv('RAFT_LAB_RUNS', inFolder('runs'));
  writeFileSync(
    FILE,
    'base: { engine: simulation, concurrency: 1, cluster: { nodes: 3 } }\naxes: [{ parameter: loss, values: [0, 0.01] }]\nstop: { trials: 4 }\n',
  );
  await reallyRun('sweep', FILE, '--out', SWEEPS);
  resumed = join(SWEEPS, readdirSync(SWEEPS)[0]!);
});
afterAll(() => {
  vi.unstubAllEnvs();
});

/** A value of each flag that differs from its default and from the modes below; null for a switch. */
const VALUES = {
  arrivals: 'poisson',
  binary: '/nowhere/etcd',
  cacert: '/nowhere/ca.crt',
  candidateTimeout: '200-400',
  checkQuorum: null,
  clients: '2',
  concurrency: '3',
  crash: 'freeze',
  down: '1',
  durability: 'memory',
  electionTimeout: '2000-4000',
  electionsPerDay: '3',
  engine: 'processes',
  failIf: 'split>1%',
  failure: 'leader-deaf',
  fast: null,
  for: 'consul',
  goalP99: '7000',
  heartbeat: '20',
  jitter: '1',
  json: null,
  keySkew: '0.5',
  transport: 'tcp',
  blockingWrites: null,
  kind: 'steady',
  latency: '7',
  leader: 'A',
  leaseReads: null,
  load: '10',
  loss: '2%',
  maxHeartbeats: '9',
  maxSplit: '3%',
  maxSpuriousPerDay: '0.3',
  name: 'other',
  nodes: '7',
  nodeTimeout: 'B=200-250',
  observe: '900',
  observedFor: '10m',
  on: 'nonsense',
  out: inFolder('other'),
  outage: '900',
  persist: '3',
  places: 'us-east+london+tokyo',
  precision: '5%',
  present: 'election-timeout=2000',
  preVote: null,
  reads: '50%',
  resume: '/nowhere',
  roundTrip: '9',
  roundTripP99: '90',
  seed: '99',
  stall: '900',
  stallsPerDay: '77',
  stretch: null,
  strict: null,
  system: 'nats',
  target: '1%',
  timerNoise: '2',
  timerPhase: 'own',
  timerQuantum: '10',
  trialCap: '9000',
  trials: '7',
  valueSize: '200',
  vary: 'latency=1,2',
  writeRate: '7',
};

/** These flags act after the work has begun, and the tests of their commands cover them. */
const AFTERWARDS = ['json', 'out', 'failIf'];

async function outcomeOf(words: string[]): Promise<string> {
  Object.assign(handed, { work: null });
  const { code, out, err } = await raftLab('', ...words);
  if (handed.work === null && code === 2) return 'refused';
  return JSON.stringify(handed.work ?? out + err);
}

describe.each([
  ['measure', () => ['--engine', 'simulation']],
  ['measure', () => ['--system', 'etcd', '--seed', '1']],
  ['sweep', () => ['--engine', 'simulation', '--vary', 'loss=0,1%']],
  ['sweep', () => [FILE]],
  ['sweep', () => ['--resume', resumed]],
  ['predict', () => ['--trials', '0', '--json']],
  ['predict', () => ['--trials', '0', '--json', '--system', 'tikv']],
  ['advise', () => []],
  ['advise', () => ['--for', 'etcd']],
])('mode %# of %s', (command, mode) => {
  it('lets every flag have an effect, or refuses it', async () => {
    const { flags } = await COMMANDS[command]!.load();
    const usual = await outcomeOf([command, ...mode()]);
    const ignored: string[] = [];
    for (const key of Object.keys(flags)) {
      expect(VALUES).toHaveProperty(key);
      if (AFTERWARDS.includes(key)) continue;
      const value = key === 'engine' && mode().includes('etcd') ? 'simulation' : VALUES[key];
      const name = typedName(key);
      // One of a switch's two forms restates the default.
      const forms = value === null ? [[name], [name.replace('--', '--no-')]] : [[name, value]];
      // A seed matters only where something is simulated.
      const words = [command, ...mode().map((word) => (key === 'seed' && word === '0' ? '50' : word))];
      const without = key === 'seed' ? await outcomeOf(words) : usual;
      expect(without).not.toBe('refused');
      const outcomes: string[] = [];
      for (const form of forms) outcomes.push(await outcomeOf([...words, ...form]));
      if (outcomes.every((outcome) => outcome === without)) ignored.push(name);
    }
    expect(ignored).toEqual([]);
  });
});

describe('flags beside a sweep file', () => {
  const sweepOf = async (line: string, file = FILE) => {
    await outcomeOf(['sweep', file, ...line.split(' ')]);
    return handed.work![0] as Sweep;
  };

  it('override it, and leave the rest as the file has it', async () => {
    expect(
      await sweepOf('--trials 3 --election-timeout 300-600 --latency 5 --seed 8 --name mine'),
    ).toMatchObject({
      name: 'mine',
      stop: { trials: 3 },
      axes: [{ parameter: 'loss' }],
      base: {
        engine: 'simulation',
        seed: 8,
        cluster: {
          nodes: 3,
          electionTimeoutMinMs: 300,
          electionTimeoutMaxMs: 600,
          heartbeatMs: 150,
          latency: { ms: 5 },
        },
      },
    });
  });

  it('limit the trials of a file that stops at a precision', async () => {
    const file = inFolder('precise.yaml');
    writeFileSync(file, readFileSync(FILE, 'utf8').replace('trials: 4', 'halfWidth: 0.01'));
    expect((await sweepOf('--trials 50', file)).stop).toEqual({
      halfWidth: 0.01,
      minTrials: 50,
      maxTrials: 50,
    });
  });

  it('give another system its own defaults', async () => {
    const { base } = await sweepOf('--system etcd --engine processes');
    expect(base.cluster).toMatchObject({ electionTimeoutMinMs: 1000, heartbeatMs: 100 });
  });

  it.each([
    [() => [FILE, '--loss', '5%'], '--loss: the sweep varies this setting'],
    [() => ['--resume', resumed, '--trials', '9'], '--trials: a resumed sweep keeps the settings'],
    [() => ['--resume', resumed, '--out', folder], '--out: a resumed sweep stays in its folder'],
  ])('are refused where they cannot apply: %#', async (words, message) => {
    expect(await raftLab('sweep', ...words())).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    });
  });

  it('may be repeated for a resumed sweep', async () => {
    expect((await reallyRun('sweep --trials 4 --nodes 3 --resume', resumed)).code).toBe(0);
  });
});

describe('predict --system', () => {
  const predicted = async (line: string) =>
    JSON.parse((await raftLab(`predict --json --trials 200 --system ${line}`)).out);

  it.each(systemIdSchema.options)('predicts a failover of %s', async (system) => {
    const { simulated, ...rest } = await predicted(system);
    expect(rest.system).toBe(system);
    expect(simulated.trials).toBe(200);
  });

  it('follows the election timeout, and names the setting that it stands for', async () => {
    const [usual, fast] = [await predicted('vault'), await predicted('vault --election-timeout 1000')];
    expect(fast.theory.assumptions[0]).toMatch(/performance_multiplier 1\b/);
    expect(usual.simulated.downtimeMs.p50 / fast.simulated.downtimeMs.p50).toBeCloseTo(5, 0);
  });
});
