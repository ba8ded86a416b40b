import { goalVerdict, type Advice, type GoalVerdict } from '../../../shared/predict/advice';
import { goalsInForce } from '../../../shared/predict/systemAdvice';
import type { WantedCluster } from '../../../shared/cluster/wantedCluster';
import { nonDefaultConditions } from '../../../shared/settings/describe';
import { count, duration, interval, percent, UNKNOWN } from '../../basics/format';
import type { Measurement } from '../measurement/measurement';
import { NO_FAULTS, sameSetup, setupOf } from '../cluster/setup';
import { same } from '../../basics/same';
import { LABELS } from './outcome';
import { hasClients } from '../../../shared/cluster/load';

/** What real crashes say of one goal. */
export interface CheckedGoal {
  readonly name: 'p99DowntimeMs' | 'splitVotes';
  readonly label: string;
  /** With its interval. */
  readonly measured: string;
  /** Null where no goal was stated. */
  readonly verdict: GoalVerdict | null;
}

/**
 * The newest of the runs that crashed leaders of just the recommended setting in its environment, with all nodes up and
 * alike; null when none did.
 */
export function checkedBy<T extends Measurement>(
  { timing, request: { environment } }: Pick<Advice, 'timing' | 'request'>,
  runs: readonly (T | null)[],
): T | null {
  const { nodes, latency, places = null, loss, persist } = environment;
  const wanted = Object.entries({ ...timing, nodes, latency, loss });
  const isIt = ({ experiment: { kind, system, cluster, environment: had, conditions } }: T): boolean => {
    const has = new Map<string, unknown>(Object.entries(cluster));
    return (
      kind === 'leader-crash' &&
      system === undefined &&
      !hasClients(cluster) &&
      same(had.persist, persist) &&
      same(cluster.places ?? null, places) &&
      nonDefaultConditions(conditions, nodes).length === 0 &&
      wanted.every(([key, value]) => same(has.get(key), value))
    );
  };
  return runs.find((run) => run !== null && isIt(run)) ?? null;
}

/** The newest of the runs that crashed leaders of just this cluster, all members up and alike; null when none did. */
export function checkedOn<T extends Measurement>(
  { system, ...settings }: WantedCluster,
  runs: readonly (T | null)[],
): T | null {
  const setup = { settings, system, own: NO_FAULTS };
  return (
    runs.find(
      (run) => run?.experiment.kind === 'leader-crash' && sameSetup(setupOf(run.experiment), setup),
    ) ?? null
  );
}

/** Results for the goals that crashes can decide; spurious elections are too rare to count. */
export function checkedGoals(
  { request }: Pick<Advice, 'request'>,
  { summary }: Pick<Measurement, 'summary'>,
): readonly CheckedGoal[] {
  const { splitVoteRate, downtimeMs, downtimeIntervals } = summary;
  const p99 = downtimeIntervals?.p99 ?? { low: null, high: null };
  const goal = goalsInForce(request);
  const goals: CheckedGoal[] = [
    {
      name: 'p99DowntimeMs',
      label: LABELS.p99DowntimeMs,
      measured:
        downtimeMs.p99 === null
          ? UNKNOWN
          : `${duration(downtimeMs.p99)} (${bound(p99.low)}–${bound(p99.high)})`,
      // Without a value the trials are too few to say anything.
      verdict: downtimeMs.p99 === null ? 'unclear' : goalVerdict(p99, goal.p99DowntimeMs),
    },
    {
      name: 'splitVotes',
      label: LABELS.splitVotes,
      measured: `${percent(splitVoteRate.value)} (${interval(splitVoteRate)})`,
      verdict: goalVerdict(splitVoteRate, goal.splitVotes),
    },
  ];
  return goals.map((each) => (goal[each.name] === Infinity ? { ...each, verdict: null } : each));
}

function bound(ms: number | null): string {
  return ms === null ? UNKNOWN : String(Math.round(ms));
}

/** "100 real crashes", "38 of 100 real crashes so far". */
export function crashesInWords({
  state,
  done,
  total,
}: Pick<Measurement, 'state' | 'done' | 'total'>): string {
  return state === 'running'
    ? `${count(done)} of ${count(total)} real crashes so far`
    : `${count(done)} real crashes`;
}
