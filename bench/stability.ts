import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemAdvice, type SystemRequest } from '../src/tools/advisor/systemAdvice';
import { SystemJudge } from '../src/tools/advisor/systemJudge';
import { runOnNewClusters } from '../src/lab/processes/runOnNewClusters';
import { poissonInterval } from '../src/lab/statistics/poisson';
import { membersFor } from '../src/lab/systems/systemSpawner';
import { MS_PER_DAY } from '../src/shared/basics/quantity';
import { delayOfSamples, NO_DELAY } from '../src/shared/delays/distribution';
import { experimentSchema, type Experiment } from '../src/shared/experiment/experiment';
import { DEFAULT_GOAL, type AdviceEnvironment } from '../src/shared/predict/adviceRequest';
import { parseExperiment } from '../src/shared/sweep/experimentFile';
import { LAB_PROFILES, settingsWith } from '../src/shared/systems/measured';
import { atMost, told, type Figure } from './figure';
import { ROOT, SPAWNER } from './lab';

const FILES = [
  'etcd-slow-disk',
  'etcd-slow-disk-marginal',
  'etcd-slow-disk-five',
  'etcd-slow-disk-tail',
  'etcd-pauses',
];
/** A prediction agrees if it is within this factor of a count of at least so many elections. */
const FACTOR = 2;
const FEWEST_ELECTIONS = 30;

/**
 * Elections that the advisor predicts for real etcd under stalls, compared with those counted; then the same stalls with
 * the advised settings, for half as long. The prediction uses the file alone, and nothing that the run measured.
 */
export async function stability(): Promise<Figure[]> {
  const figures: Figure[] = [];
  const experiments: Experiment[] = [];
  for (const name of FILES) {
    const experiment = parseExperiment(await readFile(join(ROOT, `experiments/${name}.yaml`), 'utf8'), name);
    experiments.push(experiment);
    figures.push(...(await compare(experiment)));
  }
  const shortest = experiments.reduce((a, b) =>
    a.cluster.electionTimeoutMinMs < b.cluster.electionTimeoutMinMs ? a : b,
  );
  const control = {
    ...shortest,
    trials: shortest.trials / 2,
    environment: { ...shortest.environment, persist: NO_DELAY },
  };
  return [...figures, atMost(`${shortest.name} without its stalls`, await count(control), 0, 'elections')];
}

async function compare(experiment: Experiment): Promise<Figure[]> {
  const { name, cluster, trials, observeMs, concurrency } = experiment;
  const request: SystemRequest = {
    system: 'etcd',
    present: LAB_PROFILES.etcd.text(cluster),
    goal: DEFAULT_GOAL,
    environment: {
      nodes: cluster.nodes,
      latency: cluster.latency,
      loss: cluster.loss,
      persist: experiment.environment.persist,
      writesPerSecond: cluster.clientLoadPerSecond,
      stalls: pausesOf(experiment),
      preVote: cluster.preVote,
      checkQuorum: cluster.checkQuorum,
    },
    seed: 1,
  };
  const { present, advised } = systemAdvice(request);
  const days = (trials * (observeMs ?? 0)) / MS_PER_DAY;
  // The start of each cluster is a new term, where the advisor assumes one a day.
  const startsPerDay = Number(concurrency) / days;
  const predicted =
    days * new SystemJudge(request, present.setting).modeled(present.setting.elections, startsPerDay).perDay;
  const counted = await count(experiment);
  const { low, high } = poissonInterval(counted);
  const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote } = settingsWith(
    'etcd',
    advised.setting,
  );
  const after = await count({
    ...experiment,
    trials: trials / 2,
    cluster: { ...cluster, electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote },
  });
  const ratio = predicted / counted;
  return [
    told(`${name}: elections predicted`, predicted.toFixed(1)),
    told(`${name}: elections counted`, `${counted} (95% CI ${low.toFixed(0)}–${high.toFixed(0)})`),
    {
      what: `${name}: predicted ÷ counted`,
      measured: ratio.toFixed(2),
      target: `${1 / FACTOR}–${FACTOR}, of ≥ ${FEWEST_ELECTIONS}`,
      reached: counted >= FEWEST_ELECTIONS && ratio <= FACTOR && ratio >= 1 / FACTOR,
    },
    atMost(`${name}: with the advised ${advised.setting.text}`, after, 0, 'elections'),
  ];
}

/** The fault schedule has pairs of a pause and its end. */
function pausesOf({ cluster, observeMs, conditions: { timeline } }: Experiment): AdviceEnvironment['stalls'] {
  const lengthsMs = timeline.flatMap(({ atMs, action }, i) =>
    action.type === 'resume' ? [atMs - (timeline[i - 1]?.atMs ?? 0)] : [],
  );
  return {
    perDay: (lengthsMs.length * MS_PER_DAY) / cluster.nodes / (observeMs ?? Infinity),
    duration: lengthsMs.length === 0 ? NO_DELAY : delayOfSamples(lengthsMs),
  };
}

async function count(wanted: Experiment): Promise<number> {
  const experiment = experimentSchema.parse(wanted);
  const runsFolder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const { spurious } = await runOnNewClusters({
      experiment,
      ...(await membersFor(experiment, SPAWNER)),
      runsFolder,
      version: 'bench',
      signal: new AbortController().signal,
      onProgress: () => undefined,
    });
    if (spurious === undefined) throw new Error(`${experiment.name} counts no elections.`);
    console.error(`${experiment.name}, ${LAB_PROFILES.etcd.text(experiment.cluster)}: ${spurious.elections}`);
    return spurious.elections;
  } finally {
    await rm(runsFolder, { recursive: true, force: true });
  }
}
