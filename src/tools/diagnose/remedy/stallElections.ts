import type { RatedSetting } from '../../../shared/diagnosis/diagnosis';
import type { Election, Findings, LoggedStall } from '../../../shared/diagnosis/findings';
import { SYSTEMS } from '../../../shared/systems';
import { configuredTimeoutMs, heartbeatsOnly } from '../../../shared/systems/elections';
import type { Configuration } from '../../advisor/configuration/readKeys';
import { candidatesFor, DEFAULT_SHAPE, timeoutOf } from '../../advisor/candidates';
import { STOPGAP_FACTOR } from '../../../shared/results/rangeRule';
import { loggedTimeoutMs } from '../diagnosis/loggedConfiguration';
import { survivesPauseMs } from '../../../lab/predict/spurious/stallModel';
import { greatest } from '../lists';

/** Longest election timeout that a stall alone can justify, unless twice the current timeout is longer. */
const LONGEST_TIMEOUT_MS = 20_000;

export interface StallElection {
  /** Index of the election in `Findings.elections`. */
  readonly place: number;
  readonly election: Election;
  /** Pause that a setting must survive to prevent the election, or null if the logs do not show the stall's length. */
  readonly pauseMs: number | null;
  /**
   * Whether a timeout can prevent the election. `timeout`: a longer one does. `too-long`: no reasonable one does.
   * `earlier`: the current settings do, but were not yet in effect. `unexplained`: the current settings should have
   * survived the stall. `unknown-length`: the logs do not show the stall's exact length.
   */
  readonly kind: 'timeout' | 'too-long' | 'earlier' | 'unexplained' | 'unknown-length';
}

export interface StallElections {
  readonly all: readonly StallElection[];
  /** Durations of stalls and losses of contact that a longer timeout would outlast, from leader losses not in `all`. */
  readonly otherPausesMs: readonly number[];
  /** The longest reasonable election timeout, before the advisor's headroom is applied. */
  readonly longestTimeoutMs: number;
  /** The longest leader pause that any reasonable timeout survives. */
  readonly longestPauseMs: number;
}

/** Classifies the elections that stalls caused by whether a longer timeout would prevent them. */
export function stallElections(
  findings: Findings,
  { system, setting, mixed }: Configuration,
): StallElections {
  const usualMs = Math.min(
    LONGEST_TIMEOUT_MS,
    STOPGAP_FACTOR * timeoutOf(SYSTEMS[findings.system].installed),
  );
  const longestTimeoutMs = Math.max(usualMs, 2 * timeoutOf(setting));
  const longest = candidatesFor(system, setting, DEFAULT_SHAPE).findLast(
    (candidate) => timeoutOf(candidate) <= longestTimeoutMs,
  );
  const currentPauseMs = survivesPauseMs(heartbeatsOnly((mixed?.weakest ?? setting).elections));
  const longestPauseMs = Math.max(
    currentPauseMs,
    survivesPauseMs(heartbeatsOnly((longest ?? setting).elections)),
  );
  const isRaised = configuredTimeoutMs(setting.elections) > (loggedTimeoutMs(findings) ?? Infinity);
  const kindOf = (election: Election, stall: LoggedStall): StallElection['kind'] => {
    const hadOtherSettings = isRaised || isEarlier(election, findings);
    if (stall.ms <= currentPauseMs) return hadOtherSettings ? 'earlier' : 'unexplained';
    // An inferred stall length is only an upper bound, so the current settings may already suffice.
    if (hadOtherSettings && stall.kind === 'inferred') return 'unknown-length';
    if (stall.ms <= longestPauseMs) return 'timeout';
    return stall.kind === 'inferred' ? 'unknown-length' : 'too-long';
  };
  const all = findings.elections.flatMap((election, place): StallElection[] => {
    const { cause, stall, account } = election;
    if ((cause !== 'leader-stall' && cause !== 'follower-stall') || account?.statedCause) return [];
    if (stall === null) return [{ place, election, pauseMs: null, kind: 'unknown-length' }];
    return [{ place, election, pauseMs: stall.ms, kind: kindOf(election, stall) }];
  });
  const otherPausesMs = [
    ...findings.elections.filter((election) => !isEarlier(election, findings)),
    findings.unresolved,
  ]
    .flatMap((loss) => loss?.account?.pauseMs ?? [])
    .filter((ms) => !isRaised && ms > currentPauseMs && ms <= longestPauseMs);
  return { all, otherPausesMs, longestTimeoutMs, longestPauseMs };
}

/** The longest pause that the advised setting has to survive; 0 if no lost leader calls for a longer timeout. */
export function pauseToSurviveMs(stalls: StallElections): number {
  return greatest([...ofKind(stalls, 'timeout').map(({ pauseMs }) => pauseMs ?? 0), ...stalls.otherPausesMs]);
}

/** Returns the lengths of the logged stalls that would depose a leader with a setting. */
export function stallsBeyond(
  { stalls }: Findings,
  { setting, survivesPauseMs: survivedMs }: RatedSetting,
): number[] {
  const blocks = ({ kind }: LoggedStall): boolean =>
    kind !== 'disk' || setting.elections.diskStallsLeader === true;
  return stalls.filter((stall) => stall.ms > survivedMs && blocks(stall)).map(({ ms }) => ms);
}

/** Whether the election happened before the timing settings last changed. */
export function isEarlier({ atMs }: { readonly atMs: number | null }, { settings }: Findings): boolean {
  return atMs !== null && settings.changedAtMs !== undefined && atMs < settings.changedAtMs;
}

export function ofKind({ all }: StallElections, ...kinds: StallElection['kind'][]): readonly StallElection[] {
  return all.filter(({ kind }) => kinds.includes(kind));
}
