import { delayQuantile, longerThan } from '../../../shared/delays/delayTail';
import type { Distribution } from '../../../shared/delays/distribution';
import { waitQuantile, type ElectionRules, type Wait } from '../../../shared/systems/elections';
import { perRules } from './linkSilences';

/**
 * This file describes a leader's late timers. Unlike the delay of a link, a late timer keeps a heartbeat from all
 * followers at once, and no later heartbeat overtakes it. Every wait for that heartbeat is in effect so much shorter.
 */

/** The chances of lateness that are tried: two per power of ten, down to once in a few years of heartbeats. */
const CHANCES = Array.from({ length: 18 }, (_, at) => 10 ** (-(at + 1) / 2));
/** Lateness that exceeds the previous level by less than this fraction of the heartbeat interval is skipped. */
const FINEST = 1 / 32;
const ROUNDING_MS = 1e-6;

interface LateHeartbeat {
  /** The probability that a silence includes a heartbeat that is at least this late. */
  readonly chance: number;
  /** The rules as they apply to that heartbeat. */
  readonly rules: ElectionRules;
}

/** Returns levels of lateness, ascending. Weighing a rate at each by its chance gives about the mean rate. */
export const lateHeartbeats = perRules((rules, lateness: Distribution): readonly LateHeartbeat[] => {
  const { heartbeatMs } = rules;
  // Lateness that every heartbeat has does not lengthen the gap between two of them.
  const alwaysMs = delayQuantile(0.01, lateness);
  const levels: LateHeartbeat[] = [];
  let lastMs = alwaysMs;
  for (const ms of CHANCES.map((chance) => delayQuantile(1 - chance, lateness))) {
    if (ms - lastMs < FINEST * heartbeatMs) continue;
    const late = hurried(rules, ms - alwaysMs);
    // Lateness beyond the interval shifts all later heartbeats, so it counts at any place in a row of lost ones.
    const places =
      ms < heartbeatMs ? 1 : Math.max(1, Math.ceil(waitQuantile(late.follower, 0) / heartbeatMs));
    levels.push({ chance: Math.min(1, places * longerThan(ms - ROUNDING_MS, lateness)), rules: late });
    lastMs = ms;
  }
  return levels;
});

function hurried(rules: ElectionRules, byMs: number): ElectionRules {
  const { follower, refuses, stepsDown } = rules;
  const shortened = (wait: Wait): Wait =>
    wait.kind === 'timer'
      ? { ...wait, minMs: Math.max(0, wait.minMs - byMs), maxMs: Math.max(0, wait.maxMs - byMs) }
      : wait;
  return {
    ...rules,
    follower: shortened(follower),
    refuses: refuses === null || refuses === 'until-it-stands' ? refuses : shortened(refuses),
    stepsDown: stepsDown && shortened(stepsDown),
  };
}
