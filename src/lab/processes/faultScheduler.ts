import { cached } from '../../shared/basics/cache';
import { messageOf } from '../../shared/basics/errors';
import { asClause } from '../../shared/basics/format';
import type { NodeId } from '../../shared/basics/ids';
import { SerialQueue } from '../../shared/basics/serialQueue';
import type { Conditions } from '../../shared/experiment/conditions';
import type { FaultSchedule } from '../../shared/experiment/faultSchedule';
import type { Cluster } from '../cluster/cluster';
import { changesLinks } from '../cluster/linkFaults';
import { LEAD_MS } from '../cluster/network';
import { perform } from '../faults/actions';
import { namesLeader, ScheduleTargets, type ResolvedFault } from '../faults/resolveTargets';
import { ImpossibleFault, nodesOf } from '../faults/rules';
import { ScheduleLog, type ScheduledFault } from '../faults/scheduleLog';
import type { Disturbance } from '../trial/trialObserver';
import type { SetAlarm } from './alarmClock';
import { untilFound } from './waiting';

/** A scheduled fault's due time and actual start time, cluster ms. `beganMs` is null until it starts. */
interface FaultTime {
  readonly dueMs: number;
  beganMs: number | null;
}

/** Maximum time that a node's scheduled faults wait for its process to start, ms. */
const START_PATIENCE_MS = 60_000;

export class FaultScheduler {
  readonly log: ScheduleLog;
  readonly #cluster: Cluster;
  readonly #conditions: Conditions;
  readonly #setAlarm: SetAlarm;
  readonly #onChange: (fromMs: number) => void;
  readonly #cancels: (() => void)[] = [];
  /** Per node, the faults that are waiting for the node's process to start. */
  readonly #waiting = new Map<NodeId, SerialQueue>();
  readonly #times: FaultTime[] = [];
  readonly #targets = new ScheduleTargets();
  readonly #stop = new AbortController();

  /** @param onChange called after a fault changes processes or links, with the time at which the change takes effect */
  constructor(
    cluster: Cluster,
    conditions: Conditions,
    setAlarm: SetAlarm,
    onChange: (fromMs: number) => void,
  ) {
    this.log = new ScheduleLog(conditions.timeline);
    this.#cluster = cluster;
    this.#conditions = conditions;
    this.#setAlarm = setAlarm;
    this.#onChange = onChange;
  }

  start({ scheduledMs, oldLeader }: Pick<Disturbance, 'scheduledMs' | 'oldLeader'>): void {
    for (const [scheduled, startMs] of withStartTimes(this.#conditions.timeline)) {
      const began = this.expect(scheduledMs + Math.max(0, startMs));
      this.#cancels.push(
        this.#setAlarm(Math.max(scheduledMs + startMs, this.#cluster.clock.nowMs()), () => {
          began();
          this.log.reach(scheduled);
          this.#perform(scheduled, oldLeader).catch((error: unknown) => {
            this.#skip(scheduled, error);
          });
        }),
      );
    }
  }

  /** Tracks the lateness of a fault due at `dueMs`. Returns a function to call when the fault begins. */
  expect(dueMs: number): () => void {
    const time: FaultTime = { dueMs, beganMs: null };
    this.#times.push(time);
    return () => {
      time.beganMs = this.#cluster.clock.nowMs();
    };
  }

  /** Returns the maximum lateness of the faults due by `untilMs`, including faults not yet begun, ms. */
  readonly lateMs = (untilMs: number): number => {
    const due = this.#times.filter(({ dueMs }) => dueMs <= untilMs);
    return Math.max(0, ...due.map(({ dueMs, beganMs }) => (beganMs ?? this.#cluster.clock.nowMs()) - dueMs));
  };

  stop(): void {
    // Pass a reason: the default AbortError would capture a stack trace in every trial.
    this.#stop.abort('stopped');
    for (const cancel of this.#cancels) cancel();
  }

  async #perform({ action }: ScheduledFault, oldLeader: NodeId | null): Promise<void> {
    const fault = this.#targets.resolve(action, { leader: this.#cluster.members.leader, oldLeader });
    const [node] = changesLinks(fault) ? [] : fault.type === 'add' ? [fault.node] : nodesOf(fault);
    if (node === undefined || !(this.#waiting.get(node)?.isIdle === false || this.#isStarting(node))) {
      await this.#apply(fault);
      return;
    }
    // A real process takes time to start, unlike a simulated one. Queue the node's faults in order until it is up.
    const queue = cached(this.#waiting, node, () => new SerialQueue());
    const { done } = await queue.run(async () => {
      await this.#started(node);
      // The next fault waits only for this one to begin.
      return { done: this.#apply(fault) };
    });
    await done;
  }

  #isStarting(node: NodeId): boolean {
    return this.#cluster.members.all[node - 1]?.process === 'starting';
  }

  async #started(node: NodeId): Promise<void> {
    const untilMs = this.#cluster.clock.nowMs() + START_PATIENCE_MS;
    await untilFound(this.#cluster, () => !this.#isStarting(node) || null, untilMs, this.#stop.signal);
  }

  async #apply(fault: ResolvedFault): Promise<void> {
    const done = perform(this.#cluster, this.#withOwnDisk(fault));
    this.#onChange(this.#cluster.clock.nowMs() + (changesLinks(fault) ? LEAD_MS : 0));
    await done;
    if (!this.#stop.signal.aborted && fault.type === 'restart') this.#onChange(this.#cluster.clock.nowMs());
  }

  /** Resolves a null `slowDisk` delay to the node's delay in the experiment's conditions, if it has one. */
  #withOwnDisk(fault: ResolvedFault): ResolvedFault {
    if (fault.type !== 'slowDisk' || fault.delay !== null) return fault;
    const own = this.#conditions.slowDisks.find(({ node }) => node === fault.node);
    return { ...fault, delay: own?.delay ?? null };
  }

  #skip(scheduled: ScheduledFault, error: unknown): void {
    if (this.#stop.signal.aborted) return;
    const { action, atMs } = scheduled;
    this.log.skip(scheduled, error instanceof ImpossibleFault ? error.reason : 'failed');
    this.#cluster.events.report({
      kind: 'measure',
      node: null,
      text: `The fault schedule's ${action.type} at ${atMs} ms was skipped: ${asClause(messageOf(error))}`,
      marker: null,
    });
  }
}

/**
 * Computes when to start each scheduled fault. A link change starts `LEAD_MS` early, but never before an earlier link
 * or membership change. A link change that targets `leader` or `sameLeader` never starts before any earlier fault.
 * @returns the faults in order, each with its start time in ms after the disturbance
 */
function withStartTimes(schedule: FaultSchedule): (readonly [ScheduledFault, number])[] {
  let [latestMs, barrierMs] = [-Infinity, -Infinity];
  return schedule
    .toSorted((a, b) => a.atMs - b.atMs)
    .map((scheduled) => {
      const { action, atMs } = scheduled;
      const isLinkFault = changesLinks(action);
      const startMs = isLinkFault
        ? Math.max(atMs - LEAD_MS, followsLeader(action) ? latestMs : barrierMs)
        : atMs;
      latestMs = Math.max(latestMs, startMs);
      if (isLinkFault || action.type === 'add' || action.type === 'remove') barrierMs = startMs;
      return [scheduled, startMs];
    });
}

function followsLeader(action: ScheduledFault['action']): boolean {
  return namesLeader(action) || Object.values(action).includes('sameLeader');
}
