import { z } from 'zod';
import { inSeries, plural } from '../basics/format';

export const EXPERIMENT_KINDS = [
  'leader-crash',
  'cold-start',
  'leader-partition',
  'leader-pause',
  'leader-removal',
  'rejoin-after-partition',
  'steady',
  'workload',
] as const;

/**
 * What a trial does to the cluster:
 * - `leader-crash`: the leader is killed, or paused (see `crash`), until all nodes follow a new one.
 * - `cold-start`: all servers start simultaneously from the state on their disks.
 * - `leader-partition`: the leader is cut off from all others for `outageMs`.
 * - `leader-pause`: the leader's process is stopped for `outageMs`.
 * - `leader-removal`: the leader is removed and transfers leadership. It is added again before the next trial.
 * - `rejoin-after-partition`: a follower is cut off for `outageMs` and then reconnected.
 * - `steady`: the cluster runs undisturbed for `observeMs`. Any election is spurious.
 * - `workload`: like `steady`, with clients whose commands are measured, and optionally a named failure.
 */
export const experimentKindSchema = z.enum(EXPERIMENT_KINDS);
export type ExperimentKind = z.infer<typeof experimentKindSchema>;

export interface KindTraits {
  /** True if a node is cut off or paused for `outageMs`. */
  readonly outage: boolean;
  /** True if a trial observes the cluster for `observeMs`, instead of until recovery. */
  readonly observes: boolean;
  /** True if the disturbance is timed in the heartbeat interval, so a synchronised heartbeat and an offset apply. */
  readonly struck: boolean;
  /** True if the kind is meant to cause an election in each trial, so that it has a split-vote rate. */
  readonly elects: boolean;
}

export const KIND_TRAITS: Readonly<Record<ExperimentKind, KindTraits>> = {
  'leader-crash': { outage: false, observes: false, struck: true, elects: true },
  'cold-start': { outage: false, observes: false, struck: false, elects: true },
  'leader-partition': { outage: true, observes: false, struck: true, elects: true },
  'leader-pause': { outage: true, observes: false, struck: true, elects: true },
  'leader-removal': { outage: false, observes: false, struck: true, elects: true },
  'rejoin-after-partition': { outage: true, observes: false, struck: true, elects: false },
  steady: { outage: false, observes: true, struck: false, elects: false },
  workload: { outage: false, observes: true, struck: false, elects: false },
};

/** Whether the kind takes the leader away only for an outage, so that it may keep its leadership. */
export function leaderReturns(kind: ExperimentKind): boolean {
  return KIND_TRAITS[kind].outage && KIND_TRAITS[kind].elects;
}

export interface KindWords {
  readonly title: string;
  readonly about: string;
  readonly trial: readonly [one: string, many: string];
}

export const KIND_WORDS: Readonly<Record<ExperimentKind, KindWords>> = {
  'leader-crash': {
    title: 'Leader crash',
    about: 'Kills or pauses the leader and measures the time until all nodes follow a new one.',
    trial: ['leader crash', 'leader crashes'],
  },
  'cold-start': {
    title: 'Cold start',
    about: 'Starts all servers at once and measures the time until all follow one leader.',
    trial: ['cold start', 'cold starts'],
  },
  'leader-partition': {
    title: 'Leader partition',
    about: 'Isolates the leader temporarily and measures the time until the others follow a new one.',
    trial: ['leader partition', 'leader partitions'],
  },
  'leader-pause': {
    title: 'Leader pause',
    about:
      'Pauses the leader’s process temporarily and measures the time until the others follow a new leader.',
    trial: ['leader pause', 'leader pauses'],
  },
  'leader-removal': {
    title: 'Leader removal',
    about:
      'Removes the leader, which transfers leadership, and measures the time until the others follow a new one.',
    trial: ['leader removal', 'leader removals'],
  },
  'rejoin-after-partition': {
    title: 'Rejoin',
    about:
      'Isolates a follower, reconnects it, and measures how far its term has grown and whether that deposes the leader.',
    trial: ['rejoin after a partition', 'rejoins after a partition'],
  },
  steady: {
    title: 'Steady',
    about: 'Leaves the cluster undisturbed and counts spurious elections per hour.',
    trial: ['steady-state observation', 'steady-state observations'],
  },
  workload: {
    title: 'Workload',
    about:
      'Runs client writes and measures commit latency, throughput and the longest time without an acknowledgement.',
    trial: ['observation under load', 'observations under load'],
  },
};

export function trialsInWords(kind: ExperimentKind, trials: number): string {
  const [one, many] = KIND_WORDS[kind].trial;
  return plural(trials, one, many);
}

/** Returns a sentence on why a kind has no split-vote rate, or null if it has one. */
export function whyNoSplitRate(kind: ExperimentKind): string | null {
  if (KIND_TRAITS[kind].elects) return null;
  const many = KIND_WORDS[kind].trial[1];
  return `There is no split-vote rate: ${many} do not force an election.`;
}

/** Lists the kinds that have a trait as a phrase: "steady and workload". */
export function kindsWith(trait: keyof KindTraits): string {
  return inSeries(EXPERIMENT_KINDS.filter((kind) => KIND_TRAITS[kind][trait]));
}
