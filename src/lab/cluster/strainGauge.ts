import type { Telemetry } from '../../shared/cluster/control/toLab';
import { longestTimeoutMs } from '../../shared/cluster/nodeTimeouts';
import type { ClusterSettings } from '../../shared/cluster/settings';
import type { Strain } from '../../shared/cluster/strain';

export const READ_EVERY_MS = 500;
/** Rates per second from which a cluster is hectic, over all its nodes. `entries` are those written to logs. */
const HECTIC = { timeouts: 40, voteRequests: 400, heartbeats: 1000, entries: 20_000 };
const ACTIVITIES = ['timeouts', 'voteRequests', 'heartbeats', 'entries'] as const;
/** Share of those rates below which a hectic cluster is calm again. */
const CALM_BELOW = 0.75;
/** Share of those rates from which lateness is the cluster's own fault. Late nodes do less than they should. */
const BLAMED_FROM = 0.4;
/** A hectic cluster is halted if, on average, its timers are this late or its reports wait this long for the lab. */
const TOO_MUCH = { lateMs: 25, lagMs: 500 };
/** Seconds' worth of the hectic rates that count at once if they come within one reading. */
const SURGE = 2;
/** Consecutive readings that a change needs. One election of many nodes, or one stall, must change nothing. */
const READINGS = { calm: 2, hectic: 2, halted: 4 };

const nothingYet = () => ({
  timeouts: 0,
  voteRequests: 0,
  heartbeats: 0,
  entries: 0,
  timers: 0,
  lateMs: 0,
  reports: 0,
  lagMs: 0,
});

/** Whether followers time out between two heartbeats, and so often that the cluster is bound to become hectic. */
export function promisesStorm(settings: ClusterSettings): boolean {
  const { nodes, heartbeatMs } = settings;
  const timeoutMs = longestTimeoutMs(settings);
  return timeoutMs < heartbeatMs && (1000 * (nodes - 1)) / timeoutMs >= SURGE * HECTIC.timeouts;
}

/** Decides a cluster's strain from its nodes' reports. */
export class StrainGauge {
  #sums = nothingYet();
  #pending: { readonly strain: Strain | undefined; readonly readings: number } | null = null;

  constructor(private readMs: number) {}

  observe({ atMs, facts, log }: Telemetry, peers: number, nowMs: number): void {
    const sums = this.#sums;
    for (const { fact } of facts) {
      if (fact.type !== 'timerFired') continue;
      sums.timers += 1;
      sums.lateMs += fact.lateMs;
      if (fact.timer === 'heartbeat') sums.heartbeats += peers;
      if (fact.timer !== 'election') continue;
      sums.timeouts += 1;
      sums.voteRequests += peers;
    }
    for (const { terms } of log?.writes ?? []) sums.entries += terms.length;
    sums.reports += 1;
    sums.lagMs += nowMs - atMs;
  }

  /** Whether the cluster must count as hectic before the next reading, for which a starved lab could take seconds. */
  get isSurging(): boolean {
    return this.#hecticSeconds >= SURGE;
  }

  get #hecticSeconds(): number {
    return Math.max(...ACTIVITIES.map((activity) => this.#sums[activity] / HECTIC[activity]));
  }

  /** Returns the strain that follows `strain`, given the reports since the last reading. A halt never ends by itself. */
  read(strain: Strain | undefined, nowMs: number): Strain | undefined {
    const shown = strain === 'halted' ? strain : this.#shown(strain === 'hectic', nowMs - this.readMs);
    this.#sums = nothingYet();
    this.readMs = nowMs;
    const readings =
      this.#pending !== null && this.#pending.strain === shown ? this.#pending.readings + 1 : 1;
    const isDecided = shown === strain || readings >= READINGS[shown ?? 'calm'];
    this.#pending = isDecided ? null : { strain: shown, readings };
    return isDecided ? shown : strain;
  }

  #shown(isHectic: boolean, forMs: number): Strain | undefined {
    const { timers, lateMs, reports, lagMs } = this.#sums;
    const pace = (1000 * this.#hecticSeconds) / forMs;
    if (!isHectic) return pace >= 1 ? 'hectic' : undefined;
    const isLate = lagMs > TOO_MUCH.lagMs * reports || lateMs > TOO_MUCH.lateMs * timers;
    if (isLate && pace >= BLAMED_FROM) return 'halted';
    return pace < CALM_BELOW ? undefined : 'hectic';
  }
}
