import type { StampedFact } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import type { NodeWait } from '../cluster/clusterEvents';
import { TermLedger } from './termLedger';
import { LeadershipTracker, type Leadership, type Stability } from './leadershipTracker';

/** What a trial did to the cluster. Times are on the facts' axis (monotonic ms, or virtual). */
export interface Disturbance {
  /** When it was scheduled: drawn beforehand, independently of earlier trials. */
  readonly scheduledMs: number;
  /** When it happened. */
  readonly happenedMs: number;
  /** How late it was, as far as that can change the result, ms. Absent: all of its lateness counts. */
  readonly harmfulLateMs?: number;
  /** Null when nobody led. */
  readonly oldLeader: NodeId | null;
  readonly oldTerm: number;
  /** The servers that are left: running, and not the old leader. */
  readonly live: readonly NodeId[];
}

/** What ended the disturbance: all live servers follow one leader again. */
export interface Recovery extends Omit<Stability, 'electedMs'> {
  /** Null where nobody had to be elected. */
  readonly electedMs: number | null;
}

interface FiredTimer {
  readonly node: NodeId;
  readonly atMs: number;
  readonly deadlineMs: number;
  readonly lateMs: number;
}

/**
 * Observes one trial: its disturbance, its terms and its recovery. It needs every fact from a time on when the cluster
 * was stable. The facts of one node must come in order, those of different nodes may come in any order.
 */
export class TrialObserver {
  readonly ledger = new TermLedger();
  readonly #tracker = new LeadershipTracker();
  readonly #timeouts: FiredTimer[] = [];
  /** Heartbeats before the disturbance. The followers' election timers run from the last of them. */
  readonly #heartbeats: FiredTimer[] = [];
  /** Null until a real node reports one. */
  #waits: NodeWait[] | null = null;
  #disturbance: Disturbance | null = null;
  /** The servers for which recovery waits. */
  #live: readonly NodeId[] = [];
  #recovery: Recovery | null = null;
  /** A later recovery does not count, however soon it is reported. */
  capMs = Infinity;

  observe(stamped: StampedFact): void {
    const { fact, node, atMs } = stamped;
    this.#tracker.observe(stamped);
    this.ledger.observe(stamped);
    const { type } = fact;
    if (type === 'timerFired') {
      const fired = { node, atMs, deadlineMs: fact.deadlineMs, lateMs: fact.lateMs };
      if (fact.timer === 'election') this.#timeouts.push(fired);
      else if (fact.timer === 'heartbeat' && atMs <= (this.#disturbance?.happenedMs ?? Infinity)) {
        this.#heartbeats.push(fired);
      }
    } else if (type === 'leaderRecognised' || (type === 'roleChanged' && fact.role !== 'candidate')) {
      this.#checkRecovery();
    }
  }

  waited(wait: NodeWait): void {
    (this.#waits ??= []).push(wait);
  }

  disturbed(disturbance: Disturbance): void {
    this.#disturbance = disturbance;
    this.setLive(disturbance.live);
  }

  /** Sets the servers for which recovery waits: those that run and are connected to a majority. */
  setLive(live: readonly NodeId[]): void {
    this.#live = live;
    this.#checkRecovery();
  }

  /** The node's process has ended: its facts no longer hold. */
  crashed(node: NodeId, atMs: number): void {
    this.#tracker.forget(node);
    this.ledger.crashed(node, atMs);
  }

  /**
   * Ends the disturbance without an election where the old leader still leads.
   *
   * @param sinceMs when the disturbance was over
   */
  recoverWithOldLeader({ leader, term }: Leadership, sinceMs: number): void {
    const { stability } = this;
    if (stability?.leader !== leader || stability.term !== term) return;
    this.#recovery ??= { leader, term, sinceMs, electedMs: null };
  }

  /** The stability of the live servers; null while they are not stable. */
  get stability(): Stability | null {
    return this.#tracker.stability(this.#live);
  }

  get disturbance(): Disturbance | null {
    return this.#disturbance;
  }

  /** The first stability of a later term, or the return of the old leader; null until then. */
  get recovery(): Recovery | null {
    return this.#recovery !== null && this.#recovery.sinceMs <= this.capMs ? this.#recovery : null;
  }

  /** When the first election timeout fired after the disturbance; null when none did by `untilMs`. */
  detectedMs(untilMs: number): number | null {
    let first = Infinity;
    for (const timeout of this.#timeouts)
      if (this.#isOfTrial(timeout, untilMs)) first = Math.min(first, timeout.atMs);
    return first === Infinity ? null : first;
  }

  /**
   * The greatest lateness of a timer on which the trial depends, ms: the election timers of live nodes, whether
   * they fired or were cancelled when overdue, the old leader's last heartbeat, and the disturbance itself as far as its lateness matters.
   */
  maxTimerLateMs(untilMs: number): number {
    if (this.#disturbance === null) return 0;
    const { happenedMs, scheduledMs, harmfulLateMs = happenedMs - scheduledMs } = this.#disturbance;
    let most = Math.max(0, harmfulLateMs, this.#lastHeartbeat()?.lateMs ?? 0);
    for (const timeout of this.#timeouts)
      if (this.#isOfTrial(timeout, untilMs)) most = Math.max(most, timeout.lateMs);
    if (this.#waits === null) return most;
    return Math.max(most, ...this.#waitsOfTrial('cancelledTimer', untilMs).map(({ forMs }) => forMs));
  }

  /** The slowest write of term and vote in the trial, together with the lateness of the timer that caused it, ms. */
  maxWriteMs(untilMs: number): number {
    const delays = this.#waitsOfTrial('write', untilMs).map(({ node, fromMs, forMs }) => {
      const cause = this.#timeouts.find((timeout) => timeout.node === node && timeout.atMs === fromMs);
      return forMs + (cause === undefined ? 0 : cause.atMs - cause.deadlineMs);
    });
    return Math.max(0, ...delays);
  }

  /** The longest stall of a node or of the clients that reaches into the trial, ms. */
  maxStallMs(untilMs: number): number {
    const sinceMs = this.#lastHeartbeat()?.atMs ?? this.#disturbance?.scheduledMs ?? Infinity;
    let mostMs = 0;
    for (const { kind, node, fromMs, forMs } of this.#waits ?? []) {
      const hasBegun = fromMs <= untilMs || node === null;
      if (kind === 'stall' && hasBegun && fromMs + forMs >= sinceMs) mostMs = Math.max(mostMs, forMs);
    }
    return mostMs;
  }

  /**
   * The lateness of the trial's first election timeout plus that node's next write, ms; null without a timeout. Only the
   * first counts, so that the figure does not depend on whether the vote was split. Lateness that a hosted node's clock
   * absorbs delays nothing, and is left out.
   */
  addedDelayMs(untilMs: number): number | null {
    const [first] = this.#timeouts
      .filter((timeout) => this.#isOfTrial(timeout, untilMs))
      .sort((a, b) => a.deadlineMs - b.deadlineMs);
    if (first === undefined) return null;
    const write = this.#waitsOfTrial('write', untilMs).find(
      ({ node, fromMs }) => node === first.node && fromMs >= first.atMs,
    );
    return first.atMs - first.deadlineMs + (write?.forMs ?? 0);
  }

  #waitsOfTrial(kind: NodeWait['kind'], untilMs: number): NodeWait[] {
    return (this.#waits ?? []).filter(
      (wait) =>
        wait.kind === kind &&
        wait.node !== null &&
        this.#isOfTrial({ node: wait.node, atMs: wait.fromMs }, untilMs),
    );
  }

  #lastHeartbeat(): FiredTimer | undefined {
    const { happenedMs = -Infinity, oldLeader } = this.#disturbance ?? {};
    return this.#heartbeats.findLast(({ node, atMs }) => node === oldLeader && atMs <= happenedMs);
  }

  #isOfTrial({ node, atMs }: Pick<FiredTimer, 'node' | 'atMs'>, untilMs: number): boolean {
    const disturbance = this.#disturbance;
    if (disturbance === null || atMs < disturbance.happenedMs || atMs > untilMs) return false;
    return disturbance.live.includes(node) || this.#live.includes(node);
  }

  #checkRecovery(): void {
    if (this.#disturbance === null || this.#recovery !== null) return;
    const stability = this.#tracker.stability(this.#live);
    if (stability !== null && stability.term > this.#disturbance.oldTerm) this.#recovery = stability;
  }
}
