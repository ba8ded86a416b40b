import type { Timing } from '../cluster/settings';

/**
 * How the servers of a system replace a leader that has died, as data: how they wait, who refuses votes until when, and
 * when a leader gives up. The simulation of failovers and the count of spurious elections both read this. Times in ms.
 */
export interface ElectionRules {
  /** The leader's heartbeat interval. */
  readonly heartbeatMs: number;
  /** Each follower has heartbeats at moments of its own, instead of all at once. */
  readonly heartbeatsApart?: boolean;
  /** How long a follower waits for its silent leader before it stands for election. */
  readonly follower: Wait;
  /** A follower draws that wait once per term, not at every heartbeat. */
  readonly keepsTimeout?: boolean;
  /** How long a server waits after it has stood, or voted, before it stands (again). */
  readonly candidate: Wait;
  /** The wait after a vote for another server, where that differs from `candidate`. */
  readonly voter?: Wait;
  /**
   * How long after the last heartbeat a follower refuses its vote to others: `until-it-stands` itself, or a wait of its
   * own; null: it never does.
   */
  readonly refuses: Wait | 'until-it-stands' | null;
  /** Thesis §9.6: a server asks whether it would win before it starts a term. */
  readonly preVote: boolean;
  /** How long a leader goes on that hears no majority; null: for ever. */
  readonly stepsDown: Wait | null;
  /** A leader that has stood still itself for that long steps down too: it looks at its clock before it reads answers. */
  readonly stepsDownAfterStall?: boolean;
  /** The leader sends no heartbeats while it waits for a log sync, so a slow sync acts as a pause. */
  readonly diskStallsLeader?: boolean;
  /** Messages travel over TCP: a lost one is retransmitted, and delays those behind it. */
  readonly retransmits?: boolean;
  /** How long a leader answers reads alone after it heard a majority. Nobody else may be elected meanwhile. */
  readonly readLeaseMs?: number;
  /**
   * Servers are ranked, and the leader was the first. The k-th of n may stand, and be voted for, only by those whose
   * target is no more than (n − k) ÷ n; the target is 1 and falls by a factor of (n − 1) ÷ n with each timeout.
   */
  readonly ranked?: boolean;
}

export type Wait =
  /** A timer that each heartbeat starts anew, drawn evenly. */
  | { readonly kind: 'timer'; readonly minMs: number; readonly maxMs: number }
  /** So many ticks of the server's own clock, drawn evenly. The first comes up to a tick after the heartbeat. */
  | { readonly kind: 'ticks'; readonly tickMs: number; readonly min: number; readonly max: number }
  /** No timer: the server looks, at drawn intervals, whether there was a heartbeat within `silentMs`. */
  | {
      readonly kind: 'looks';
      readonly silentMs: number;
      readonly everyMinMs: number;
      readonly everyMaxMs: number;
    };

export const exactly = (ms: number): Wait => ({ kind: 'timer', minMs: ms, maxMs: ms });

/** How long a wait lasts that a share `u` (0 to 1) of all waits is shorter than, ms. */
export function waitQuantile(wait: Wait, u: number): number {
  switch (wait.kind) {
    case 'timer':
      return wait.minMs + u * (wait.maxMs - wait.minMs);
    case 'ticks':
      return (wait.min - 1 + u * (wait.max - wait.min + 1)) * wait.tickMs;
    case 'looks':
      return wait.silentMs + untilNextLook(wait.everyMinMs, wait.everyMaxMs, u);
  }
}

/** The election timeout as it is configured. A wait of ticks can end up to one tick sooner. */
export function configuredTimeoutMs({ follower }: ElectionRules): number {
  return follower.kind === 'ticks' ? follower.min * follower.tickMs : waitQuantile(follower, 0);
}

/** From any moment until the next look, when looks come every `minMs` to `maxMs`: a quantile of the residual wait. */
function untilNextLook(minMs: number, maxMs: number, u: number): number {
  const passed = (u * (minMs + maxMs)) / 2;
  const widthMs = maxMs - minMs;
  if (passed <= minMs || widthMs === 0) return passed;
  return minMs + widthMs * (1 - Math.sqrt(Math.max(0, 1 - (2 * (passed - minMs)) / widthMs)));
}

/**
 * When a wait is over that began at `fromMs`.
 *
 * @param phase where in a tick the server's clock stands at time 0, 0 to 1
 */
export function waitEndsMs(wait: Wait, fromMs: number, phase: number, random: () => number): number {
  if (wait.kind !== 'ticks') return fromMs + waitQuantile(wait, random());
  const { tickMs, min, max } = wait;
  const ticks = min + Math.floor(random() * (max - min + 1));
  return (Math.floor(fromMs / tickMs - phase + ROUNDING) + phase + ticks) * tickMs;
}

/** A server that waits from one of its own ticks must not find that tick ahead of it. */
const ROUNDING = 1e-9;

/** The rules of the lab's own nodes with this timing. */
export function labElections(timing: Timing): ElectionRules {
  const {
    electionTimeoutMinMs: minMs,
    electionTimeoutMaxMs: maxMs,
    heartbeatMs,
    preVote,
    checkQuorum,
    candidateTimeout,
  } = timing;
  const wait = { kind: 'timer', minMs, maxMs } as const;
  const heard = checkQuorum ? exactly(minMs) : null;
  const rules = { heartbeatMs, follower: wait, candidate: wait, refuses: heard, preVote, stepsDown: heard };
  return candidateTimeout
    ? { ...rules, candidate: { kind: 'timer', ...candidateTimeout }, voter: wait }
    : rules;
}

/**
 * The nearest that the lab's own nodes can do: an even range from the last heartbeat. For one that looks, it is the
 * range whose density begins the same, which decides who is first and whether votes split, with nearly the same mean.
 */
export function nearestTiming(rules: ElectionRules): Timing {
  const { heartbeatMs, heartbeatsApart = false, follower, preVote, refuses } = rules;
  const maxMs =
    follower.kind === 'looks'
      ? follower.silentMs + (follower.everyMinMs + follower.everyMaxMs) / 2
      : waitQuantile(follower, 1);
  // The lab's followers hear their leader together: what sets them apart must be in the range.
  const apartMs = heartbeatsApart ? heartbeatMs / 2 : 0;
  return {
    electionTimeoutMinMs: waitQuantile(follower, 0) - apartMs,
    electionTimeoutMaxMs: maxMs + apartMs,
    heartbeatMs,
    preVote,
    checkQuorum: refuses !== null,
  };
}
