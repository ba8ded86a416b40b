import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mean } from 'simple-statistics';
import { MAX_TRIALS } from '../src/shared/experiment/fields';
import { buildBaseline } from './commandCost';
import { biasOf } from './fastBias';
import { atLeast, atMost, told, type Figure } from './figure';
import { ROOT } from './lab';
import { inWords, measureCommand, perSecond, type Measured } from './measureCommand';
import { measureOnDesktop, type MeasuredOnDesktop } from './measureOnDesktop';
import { whileWatchingTheHost } from './stolen';

/** Version 0.5.0. */
const BASELINE = 'f5492517';
/** Number of times that the two versions take turns at each setting. */
const ROUNDS = 2;
/** The time limit of `M`, ms. */
const LIMIT_MS = 30_000;
const TRIALS = { measured: 20_000, simulated: 200_000 };
const LIVE_LOAD = '--load 2';
const SETTINGS = [
  { nodes: 5, latency: { kind: 'fixed', ms: 15 } },
  { nodes: 3, latency: { kind: 'fixed', ms: 0.3 } },
] as const;

type Setting = (typeof SETTINGS)[number];

interface Round {
  readonly app: MeasuredOnDesktop;
  /** The command line, ending as `M` did. */
  readonly command: Measured;
  /** The command line until the time limit, with Live's load and without. */
  readonly loaded: Measured;
  readonly unloaded: Measured;
}

const flagsOf = ({ nodes, latency }: Setting): string => `--nodes ${nodes} --latency ${latency.ms}`;

/** Compares the desktop app on real Electron with the command line, the simulation and version 0.5.0. */
export async function desktop(): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const baseline = await buildBaseline(folder, BASELINE);
    const { result, figures } = await whileWatchingTheHost('desktop', async () => [
      ...(await speed(SETTINGS[0], baseline, folder)),
      ...(await speed(SETTINGS[1], baseline, folder)),
      ...(await memory(baseline, folder)),
      ...(await bias(baseline, folder)),
    ]);
    return [...result, ...figures];
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function roundOf(cluster: Setting, root: string, folder: string): Promise<Round> {
  const measure = (flags: string, stopAfterMs?: number): Promise<Measured> =>
    measureCommand(root, `--fast ${flagsOf(cluster)} ${flags}`, join(folder, 'runs'), { stopAfterMs });
  const app = await measureOnDesktop(root, folder, { cluster });
  // A run speeds up as it goes and loses its last trials to a stop, so only runs that end alike are comparable.
  const asMany = 1000 * app.seconds < LIMIT_MS ? await measure(`${LIVE_LOAD} --trials ${app.trials}`) : null;
  const loaded = await measure(`${LIVE_LOAD} --trials ${MAX_TRIALS}`, LIMIT_MS);
  const unloaded = await measure(`--trials ${MAX_TRIALS}`, LIMIT_MS);
  return { app, command: asMany ?? loaded, loaded, unloaded };
}

async function speed(setting: Setting, baseline: string, folder: string): Promise<Figure[]> {
  const ours: Round[] = [];
  const theirs: Round[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    theirs.push(await roundOf(setting, baseline, folder));
    ours.push(await roundOf(setting, ROOT, folder));
  }
  const name = flagsOf(setting);
  const rate = (rounds: Round[], run: keyof Round): number => mean(rounds.map((one) => perSecond(one[run])));
  const cores = (rounds: Round[]): number => mean(rounds.map(({ app }) => app.coresAtRest ?? NaN));
  const compared = (what: string, one: keyof Round, other: keyof Round, least: number): Figure[] => {
    const rates = (rounds: Round[]): string =>
      `${rate(rounds, one).toFixed(1)} ÷ ${rate(rounds, other).toFixed(1)}`;
    return [
      atLeast(`${name}: ${what}`, rate(ours, one) / rate(ours, other), least, '×'),
      told('  in trials per second', `${rates(ours)} (${BASELINE}: ${rates(theirs)})`),
    ];
  };
  return [
    ...compared('M ÷ command line', 'app', 'command', 0.9),
    ...compared('Live’s load ÷ no load', 'loaded', 'unloaded', 0.85),
    atMost(`${name}: CPU at rest ÷ ${BASELINE}`, cores(ours) / cores(theirs), 0.5, '×'),
    told('  in cores', `${cores(ours).toFixed(2)} ÷ ${cores(theirs).toFixed(2)}`),
  ];
}

async function memory(baseline: string, folder: string): Promise<Figure[]> {
  const peakMb = async (root: string): Promise<number> =>
    (await measureOnDesktop(root, folder, { withMemory: true })).peakMb ?? NaN;
  return [
    atMost('peak memory (PSS) of all processes during M', await peakMb(ROOT), 900, 'MB'),
    told(`  of ${BASELINE}`, `${(await peakMb(baseline)).toFixed(0)} MB`),
  ];
}

async function bias(baseline: string, folder: string): Promise<Figure[]> {
  const [cluster] = SETTINGS;
  const plan = { cluster, trials: TRIALS.measured };
  const simulation = `--engine simulation --trials ${TRIALS.simulated}`;
  const model = await measureCommand(
    ROOT,
    `${flagsOf(cluster)} ${LIVE_LOAD} ${simulation}`,
    join(folder, 'runs'),
  );
  const figures = [told(`${flagsOf(cluster)}: simulated`, inWords(model))];
  for (const utilityProcesses of [false, true]) {
    const what = utilityProcesses ? 'utility processes' : 'child processes';
    const real = await measureOnDesktop(ROOT, folder, { ...plan, utilityProcesses });
    figures.push(
      told(what, inWords(real)),
      ...biasOf(what, real.splitVoteRate.value, real.downtimeMs.p50, model),
      atLeast(`${what}: clean`, (100 * real.clean) / real.trials, 95, '%'),
    );
  }
  return [...figures, told(BASELINE, inWords(await measureOnDesktop(baseline, folder, plan)))];
}
