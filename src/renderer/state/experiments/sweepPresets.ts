import { FAILURE_TRIALS } from '../../../shared/experiment/failureTrials';
import {
  baseExperimentSchema,
  experimentSchema,
  type Experiment,
} from '../../../shared/experiment/experiment';
import { DEFAULT_SETTINGS, type CommonSettings } from '../../../shared/cluster/settings';
import type { WantedCluster } from '../../../shared/cluster/wantedCluster';
import { asBuiltIn, withLiveCluster } from '../../../shared/predict/liveCluster';
import type { SweepInput } from '../../../shared/sweep/sweep';
import type { MetricId } from '../../../shared/results/metrics';
import { METHOD_PATHS, nameResults } from '../../../shared/results/naming';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';
import { supports } from './systemSupport';

export interface SweepPreset {
  readonly id: string;
  readonly question: string;
  readonly about: string;
  /** The metric that the sweep's chart shows initially. */
  readonly metric: MetricId;
  /** The sweep for a default cluster. `sweepFor` gives it the cluster on Live. */
  readonly sweep: SweepInput;
}

type LiveSweep = Omit<SweepInput, 'base'> & { readonly base: Experiment };

/**
 * Returns a question's sweep for the cluster on Live. A question about crashes keeps its own network, which it varies or
 * states, and its own timeouts if it varies whole ranges. It has no clients, which would double its time.
 */
export function sweepFor({ sweep }: SweepPreset, live: WantedCluster): LiveSweep {
  const base = baseExperimentSchema.parse(sweep.base);
  if (base.failure !== undefined) return withWholeCluster(sweep, base, live);
  const { latency, places, loss, electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs } = base.cluster;
  const variesRanges = sweep.axes.some(({ parameter }) => parameter === 'electionTimeout');
  const cluster: WantedCluster = {
    ...asBuiltIn(live),
    ...(variesRanges && { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs }),
    latency,
    places,
    loss,
    nodeTimeouts: [],
    clientLoadPerSecond: 0,
    clients: null,
  };
  return { ...sweep, base: withLiveCluster(base, cluster) };
}

/** The settings that a question about crashes keeps, whatever is set on Live. */
const OWN_NETWORK = ['latency', 'places', 'loss'] as const;

/** Returns phrases for the settings that a question takes from Live: the nodes, the range and all that are unusual. */
export function takenFromLive(preset: SweepPreset, live: WantedCluster): readonly string[] {
  const { base: experiment, axes } = sweepFor(preset, live);
  const own = axes.flatMap(({ parameter }): SettingId[] => {
    // A varied width starts from Live's minimum, and Live's range settles a tie.
    if (parameter === 'timeoutWidth') return [];
    return parameter === 'electionTimeout' ? [parameter, 'heartbeat'] : [parameter];
  });
  const stated = experiment.failure === undefined ? OWN_NETWORK : (['observe', 'load'] as const);
  // Another system's timing does not carry over to the built-in nodes.
  if (live.system !== experiment.system) own.push('electionTimeout');
  const paths = [...own, ...stated, 'kind' as const].map((id) => SETTINGS[id].path);
  return nameResults([{ experiment }], [...paths, ...METHOD_PATHS]).shared;
}

/** Gives a question about failures all of Live's cluster. Another system is measured, with the options that it has. */
function withWholeCluster(sweep: SweepInput, base: Experiment, live: WantedCluster): LiveSweep {
  const { system } = live;
  const engine = system === undefined ? 'simulation' : 'processes';
  return {
    ...sweep,
    base: withLiveCluster({ ...base, engine }, live),
    axes: sweep.axes.filter(({ parameter }) => parameter === 'failure' || supports(system, parameter)),
    stop: { trials: FAILURE_TRIALS[engine] },
  };
}

function simulated(cluster: Partial<CommonSettings>): Experiment {
  return experimentSchema.parse({
    engine: 'simulation',
    cluster: { ...DEFAULT_SETTINGS, latency: { kind: 'fixed', ms: 10 }, ...cluster },
  });
}

export const FAILURES_QUESTION: SweepPreset = {
  id: 'failures',
  question: 'Which failures does my design survive?',
  about:
    'A crash, a stalled disk and six partitions of the cluster on Live, with and without PreVote and CheckQuorum.',
  metric: 'clientP50',
  sweep: {
    name: 'Which failures does my design survive?',
    base: baseExperimentSchema.parse({ engine: 'simulation', kind: 'workload', failure: 'leader-crash' }),
    axes: [
      { parameter: 'failure', values: 'all' },
      { parameter: 'preVote', values: 'off,on' },
      { parameter: 'checkQuorum', values: 'off,on' },
    ],
    stop: { trials: FAILURE_TRIALS.simulation },
  },
};

export const SWEEP_PRESETS: readonly SweepPreset[] = [
  {
    id: 'width',
    question: 'How wide must the range be?',
    about:
      'Range widths of 20 to 850 ms at one-way latencies of 2 to 30 ms. Outlined: the fewest split votes that cost no downtime.',
    metric: 'split',
    sweep: {
      name: 'How wide must the range be?',
      base: simulated({}),
      axes: [
        { parameter: 'timeoutWidth', values: '20,50,100,150,250,350,450,650,850' },
        { parameter: 'latency', values: '2,5,15,30' },
      ],
      stop: { trials: 5000 },
    },
  },
  FAILURES_QUESTION,
  {
    id: 'network',
    question: 'Which timeouts for which network?',
    about:
      'Ranges from 25–50 to 500–1000 ms against latency. Outlined: the best of them from a minimum of 150 ms.',
    metric: 'split',
    sweep: {
      name: 'Which timeouts for which network?',
      base: simulated({}),
      axes: [
        {
          parameter: 'electionTimeout',
          values: '25-50,50-100,75-150,100-200,150-300,150-500,300-900,500-1000',
        },
        { parameter: 'latency', values: '0.5,1,2,5,10,15,20,30,40' },
      ],
      stop: { trials: 1000 },
    },
  },
  {
    id: 'pre-vote',
    question: 'What does PreVote cost?',
    about:
      'PreVote adds a round before each election: downtime with and without it, from 1 to 40 ms one way.',
    metric: 'p50',
    sweep: {
      name: 'What does PreVote cost?',
      base: simulated({}),
      axes: [
        { parameter: 'preVote', values: 'off,on' },
        { parameter: 'latency', values: '1,5,10,15,20,25,30,35,40' },
      ],
      stop: { trials: 2000 },
    },
  },
  {
    id: 'heartbeat',
    question: 'Does a faster heartbeat help?',
    about:
      'Heartbeats of 10% to 90% of the minimum timeout, at four latencies. At longer intervals a crash is noticed sooner.',
    metric: 'mean',
    sweep: {
      name: 'Does a faster heartbeat help?',
      base: simulated({}),
      axes: [
        { parameter: 'heartbeat', values: '10%..90%/10' },
        { parameter: 'latency', values: '1,5,10,20' },
      ],
      stop: { trials: 2000 },
    },
  },
  {
    id: 'loss',
    question: 'How much loss is tolerable?',
    about:
      'Packet loss against cluster size at 10 ms: lost votes are requested again, and every round costs time.',
    metric: 'p99',
    sweep: {
      name: 'How much loss is tolerable?',
      base: simulated({}),
      axes: [
        { parameter: 'loss', values: '0%,1%,2%,5%,10%,20%,30%' },
        { parameter: 'nodes', values: '3..9/2' },
      ],
      stop: { trials: 1000 },
    },
  },
  {
    id: 'nodes',
    question: 'What do more servers cost?',
    about:
      'From 3 to 15 servers at 12–18 ms one way: more of them time out together, and more votes are needed.',
    metric: 'split',
    sweep: {
      name: 'What do more servers cost?',
      base: simulated({ latency: { kind: 'uniform', minMs: 12, maxMs: 18 } }),
      axes: [{ parameter: 'nodes', values: '3..15/2' }],
      stop: { trials: 2000 },
    },
  },
];
