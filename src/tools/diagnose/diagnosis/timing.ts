import type { Findings, LoggedSystem } from '../../../shared/diagnosis/findings';
import { SYSTEMS } from '../../../shared/systems';
import { waitQuantile, type ElectionRules } from '../../../shared/systems/elections';
import type { LoggedTiming } from '../logs/dialect';
import { LEASE_MS } from '../../../shared/systems/multiplier';
import { TRAITS } from '../systemTraits';
import { loggedConfiguration, loggedTimeoutMs } from './loggedConfiguration';
import { factIn, is, isTimeout } from './events';
import { isCompleteSince, placeAfter, quoted, timeOf, type LogEvent, type Member } from './member';

/** Maximum lateness of a leader's lease check, unless the leader stalls. */
const LEASE_SLACK_MS = 100;
const KEYS = ['electionTimeoutMs', 'heartbeatMs', 'preVote', 'multiplier'] as const;

export interface Waits {
  /** Minimum time from the last heartbeat until a follower times out. */
  readonly shortestMs: number;
  readonly longestMs: number;
  /** Maximum time for which a running leader without a majority can keep leading after its successor has won. */
  readonly overlapMs: number;
}

interface Statement {
  readonly atMs: number;
  /** The timing settings in effect after this log event, including those stated earlier. */
  readonly timing: LoggedTiming;
}

/** The timing settings that the logs state or imply, over time. */
export class TimingHistory {
  readonly #system: LoggedSystem;
  readonly #statements: Statement[] = [];
  readonly #evidence = new Map<(typeof KEYS)[number], LogEvent>();
  readonly #waits = new Map<string, Waits | null>();
  #changedAtMs: number | null = null;

  constructor(system: LoggedSystem, members: readonly Member[]) {
    this.#system = system;
    const stated = members.flatMap(({ log }) => (log?.events ?? []).flatMap(statedIn));
    const isStated = stated.some(([, { multiplier }]) => multiplier !== undefined);
    const all = [...stated, ...(isStated || !TRAITS[system].hasMultiplier ? [] : multiplierIn(members))];
    let timing: LoggedTiming = {};
    for (const [event, next] of all.sort(([a], [b]) => a.atMs - b.atMs)) {
      const changed = KEYS.filter((key) => next[key] !== undefined && next[key] !== timing[key]);
      if (changed.length === 0) continue;
      if (changed.some((key) => timing[key] !== undefined)) this.#changedAtMs = timeOf(event);
      for (const key of changed) this.#evidence.set(key, event);
      // A new heartbeat interval implies a restart, after which the earlier election timeout may no longer apply.
      const isRetimed = changed.includes('heartbeatMs') && timing.heartbeatMs !== undefined;
      if (isRetimed && next.electionTimeoutMs === undefined) {
        timing = timing.preVote === undefined ? {} : { preVote: timing.preVote };
        this.#evidence.delete('electionTimeoutMs');
      }
      timing = { ...timing, ...next };
      this.#statements.push({ atMs: event.atMs, timing });
    }
  }

  get latest(): Findings['settings'] {
    return {
      ...this.#statements.at(-1)?.timing,
      ...(this.#changedAtMs !== null && { changedAtMs: this.#changedAtMs }),
      evidence: quoted([...this.#evidence.values()]),
    };
  }

  /** Returns the settings at `ms`. Unless the logs show a change, settings stated later apply to earlier times. */
  at(ms: number): LoggedTiming {
    const untilMs = this.#changedAtMs === null ? Infinity : ms;
    return this.#statements[placeAfter(this.#statements, untilMs) - 1]?.timing ?? {};
  }

  get defaultWaits(): Waits {
    return waitsOf(SYSTEMS[this.#system].installed.elections);
  }

  /** Returns the election waits implied by the settings at time `ms`, or null if the logs do not show the timeout. */
  waitsAt(ms: number): Waits | null {
    return this.waitsWith(this.at(ms));
  }

  waitsWith(settings: LoggedTiming): Waits | null {
    const logged = { system: this.#system, settings };
    if (loggedTimeoutMs(logged) === undefined && !TRAITS[this.#system].hasFixedTimeouts) return null;
    const text = loggedConfiguration(logged);
    if (!this.#waits.has(text)) {
      const setting = SYSTEMS[this.#system].read(text);
      this.#waits.set(text, 'problem' in setting ? null : waitsOf(setting.elections));
    }
    return this.#waits.get(text) ?? null;
  }
}

export function hasUnequalTimeouts(members: readonly Member[]): boolean {
  const latest = members.flatMap(({ log }) =>
    (log?.events.filter(is('timing')) ?? [])
      .flatMap(({ sign: { timing } }) => timing.multiplier ?? timing.electionTimeoutMs ?? [])
      .slice(-1),
  );
  return new Set(latest).size > 1;
}

function waitsOf({ follower, stepsDown }: ElectionRules): Waits {
  const shortestMs = waitQuantile(follower, 0);
  const overlapMs = stepsDown === null ? Infinity : Math.max(0, waitQuantile(stepsDown, 1) - shortestMs);
  return { shortestMs, longestMs: waitQuantile(follower, 1), overlapMs };
}

type Stated = readonly [LogEvent, LoggedTiming];

function statedIn(event: LogEvent, place: number, events: readonly LogEvent[]): Stated[] {
  const { sign } = event;
  if (sign.type === 'timing') return [[event, sign.timing]];
  // In etcd's text log, the only sign that PreVote is off is a member that becomes a candidate right after a timeout.
  const before = events[place - 1];
  const isDirect =
    event.line.text.includes(' became candidate at term ') &&
    before !== undefined &&
    isTimeout(before) &&
    events[place - 2]?.sign.type !== 'handedOver' &&
    // A log that includes counted votes is assumed to include every line of a campaign.
    events.slice(Math.max(0, place - 8), place + 8).some((one) => factIn(one, 'voteCounted'));
  return isDirect && sign.type === 'fact' ? [[event, { preVote: false }]] : [];
}

/** Returns the latest leader lease that the logs show, if any. */
export function leaseIn(members: readonly Member[]): number | undefined {
  const multiplier = multiplierIn(members).at(-1)?.[1].multiplier;
  return multiplier === undefined ? undefined : multiplier * LEASE_MS;
}

/** Infers hashicorp/raft's timing multiplier from reports of silent followers, which a leader logs once per lease. */
function multiplierIn(members: readonly Member[]): Stated[] {
  const reports = members
    .flatMap(({ log }) => log?.events.filter(is('peerLost')) ?? [])
    .flatMap((event) => {
      const { forMs } = event.sign;
      if (forMs === undefined) return [];
      // A reported silence under 1 s implies the shortest leader lease. A longer one counts only in a complete log,
      // because otherwise it may not be the leader's first report.
      return forMs < 2 * LEASE_MS || isCompleteSince(event, event.atMs - forMs) ? [{ event, forMs }] : [];
    });
  const statementOf = (some: typeof reports): Stated[] => {
    const [shortest] = some.toSorted((a, b) => a.forMs - b.forMs);
    if (shortest === undefined) return [];
    const multiplier = Math.floor(shortest.forMs / LEASE_MS);
    if (multiplier > 1 && shortest.forMs % LEASE_MS > LEASE_SLACK_MS) return [];
    return multiplier >= 1 && multiplier <= 10 ? [[shortest.event, { multiplier }]] : [];
  };
  // The latest process may have a longer lease. Require its second report, one lease later, to rule out a stall.
  const last = reports.toSorted((a, b) => a.event.atMs - b.event.atMs).at(-1)?.event;
  const startMs = last?.member.log?.events.findLast(
    (event) => is('started')(event) && event.atMs <= last.atMs,
  )?.atMs;
  const recent = reports.filter(
    ({ event }) => event.member === last?.member && event.atMs > (startMs ?? Infinity),
  );
  const latest = statementOf(recent).filter(([, { multiplier = 0 }]) =>
    recent.some(({ forMs }) => Math.abs(forMs - 2 * multiplier * LEASE_MS) <= 2 * LEASE_SLACK_MS),
  );
  return [...statementOf(reports), ...latest];
}
