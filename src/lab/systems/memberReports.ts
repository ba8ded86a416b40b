import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { dropReasonSchema, type Telemetry } from '../../shared/cluster/control/toLab';
import type { Fact } from '../../shared/cluster/facts';
import type { LogReport } from './adapter';
import type { LatenessWatch } from './latenessWatch';
import type { MemberNetwork } from './memberNetwork';
import { MemberStatus } from './memberStatus';

export interface MemberReportsOptions {
  readonly id: NodeId;
  readonly servers: readonly NodeId[];
  /** The last term logged by the member's previous process, or 0. */
  readonly currentTerm: number;
  readonly network: MemberNetwork;
  readonly lateness: LatenessWatch;
  readonly tell: (telemetry: Telemetry) => void;
}

/** Time allowed for a member to connect to all its peers after it first finds a leader, ms. */
const CONNECTS_MS = 400;
/** Round trips allowed for a restarted member to catch up. A NATS server does not campaign until it has caught up. */
const CATCH_UP_ROUND_TRIPS = 4;
/** Interval between a member's periodic status reports, ms. Each report triggers a check of cluster stability. */
const REPORT_MS = 20;
const DROPPED = Object.fromEntries(dropReasonSchema.options.map((reason) => [reason, 0])) as Readonly<
  Record<(typeof dropReasonSchema.options)[number], number>
>;

/** Converts the events parsed from an external member's log into the telemetry that a built-in node would send. */
export class MemberReports {
  readonly #options: MemberReportsOptions;
  #status: MemberStatus;
  /** Time from which the member may count as stable, monotonic ms. Infinity until it first knows a leader. */
  #settledMs = Infinity;
  #stop: (() => void) | null = null;

  constructor(options: MemberReportsOptions) {
    this.#options = options;
    this.#status = new MemberStatus(options.id, options.currentTerm);
  }

  get currentTerm(): number {
    return this.#status.now.currentTerm;
  }

  get leads(): boolean {
    return this.#status.now.role === 'leader';
  }

  /** Resets the status for a newly started process, keeping only the term, and starts periodic reports. */
  begin(): void {
    this.#status = new MemberStatus(this.#options.id, this.currentTerm);
    this.#settledMs = Infinity;
    if (this.#stop !== null) return;
    const unwatch = this.#options.lateness.use();
    const reports = setInterval(() => {
      this.#tell();
    }, REPORT_MS);
    this.#stop = () => {
      clearInterval(reports);
      unwatch();
    };
  }

  end(): void {
    this.#stop?.();
  }

  /** Reports that the member has no leader, so that the cluster does not count as stable before its restart. */
  leaderForgotten(): void {
    this.#status.leaderLost();
    this.#settledMs = Infinity;
    this.#tell();
  }

  /**
   * Updates the member's status from one parsed log line, and emits telemetry.
   *
   * @param atMs the line's timestamp, monotonic ms
   * @param heartbeatMs the member's tick interval; only lateness within the last tick can delay a timer
   */
  report({ facts, leaderLost = false }: LogReport, atMs: number, heartbeatMs: number): void {
    const { id, servers, network, lateness } = this.#options;
    if (leaderLost) this.#status.leaderLost();
    const whole = facts.map((fact): Fact => {
      if (fact.type === 'timerFired') {
        return { ...fact, deadlineMs: atMs, lateMs: lateness.worstSince(atMs - heartbeatMs) };
      }
      return network.withTerm(id, fact);
    });
    for (const fact of whole) this.#status.observe(fact);
    if (this.#status.now.leader !== null && this.#settledMs === Infinity) {
      const catchUpMs = CATCH_UP_ROUND_TRIPS * 2 * network.links.slowestMs + heartbeatMs;
      this.#settledMs = monotonicMs() + CONNECTS_MS + catchUpMs;
    }
    this.#tell(
      whole.map((fact) => ({ atMs, fact })),
      whole.flatMap((fact) => network.votesCompletedBy(id, fact, atMs, servers)),
    );
  }

  #tell(facts: Telemetry['facts'] = [], votes: Telemetry['samples']['votes'] = []): void {
    const isSettled = monotonicMs() > this.#settledMs;
    const status = this.#status.now;
    this.#options.tell({
      type: 'telemetry',
      atMs: monotonicMs(),
      status: isSettled ? status : { ...status, leader: null },
      facts,
      traces: [],
      samples: { roundTripMs: [], persistMs: [], requestMs: [], votes },
      counters: { sent: 0, received: 0, conditioned: 0, dropped: DROPPED, rssBytes: 0 },
    });
  }
}
