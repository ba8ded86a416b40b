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
  /** The last that its log told before. */
  readonly currentTerm: number;
  readonly network: MemberNetwork;
  readonly lateness: LatenessWatch;
  readonly tell: (telemetry: Telemetry) => void;
}

/** A member that has just found its leader has yet to connect to all others, ms. */
const CONNECTS_MS = 400;
/** And to catch up. NATS learns that it has from the heartbeat after that, and does not stand for election before. */
const CATCH_UP_ROUND_TRIPS = 4;
/** How often it reports while its log says nothing, ms: whoever waits for a stable cluster looks at each report. */
const REPORT_MS = 20;
const DROPPED = Object.fromEntries(dropReasonSchema.options.map((reason) => [reason, 0])) as Readonly<
  Record<(typeof dropReasonSchema.options)[number], number>
>;

/** Turns what a member's log tells into the reports that one of the lab's own nodes would send. */
export class MemberReports {
  readonly #options: MemberReportsOptions;
  #status: MemberStatus;
  /** From when on its process counts for a stable cluster, monotonic ms; Infinity while it has not known any leader. */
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

  /** A process begins: it knows only what is on its disk. */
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

  /** Its process is about to end: nobody may take the cluster for stable. */
  leaderForgotten(): void {
    this.#status.leaderLost();
    this.#settledMs = Infinity;
    this.#tell();
  }

  /**
   * @param atMs the log's time, monotonic ms
   * @param heartbeatMs is also how often it looks at its timers: only the last look decides when one fires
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
