import { medianOf } from '../delays/delayTail';
import { decidingLink, hasEqualLinks } from '../delays/places';
import { siteLossWarning } from '../delays/siteLoss';
import { majorityOf } from '../basics/ids';
import { hasNodeTimeouts, shortestRange } from './nodeTimeouts';
import { inMs as ms, whyNoElection } from './noElection';
import { usualHeartbeatMs, type ClusterSettings } from './settings';
import type { Strain } from './strain';

export interface Remark {
  readonly level: 'warning' | 'note';
  /** The gist of `text` in about 30 characters, which fit one line of a narrow card. */
  readonly brief: string;
  readonly text: string;
  /** Whether the remark is general advice, which is left out beside a recommended range. */
  readonly isRuleOfThumb?: boolean;
}

/** Assumed one-way delay of loopback if none has been measured, ms. */
export const LOOPBACK_ONE_WAY_MS = 0.05;
/** A range narrower than this many one-way delays gets a warning. The thesis (§9.3) advises about ten. */
const RANGE_TOO_NARROW_IN_DELAYS = 8;

const voteMsOf = (oneWayMs: number, writeMs: number): number => 2 * (oneWayMs + writeMs);

/** Returns a warning if the loss of one site takes the majority. */
export function siteRemarks(settings: ClusterSettings): Remark[] {
  const text = siteLossWarning(settings);
  return text === null ? [] : [{ level: 'warning', brief: 'Losing one site loses the majority.', text }];
}

/** Returns the one-way delay that decides elections. @param roundTripMs see `remarksOn` */
export function oneWayMsOf(s: ClusterSettings, roundTripMs: number | null): number {
  const addedMs = medianOf(decidingLink(s));
  return addedMs > 0 ? addedMs : Math.max((roundTripMs ?? 0) / 2, LOOPBACK_ONE_WAY_MS);
}

/** Says what to change if leaders are deposed as soon as they are elected. @param writeMs time of a durable write */
export function remedyForBriefLeaders(s: ClusterSettings, writeMs: number): string {
  const { minMs } = shortestRange(s);
  const voteMs = voteMsOf(medianOf(decidingLink(s)), writeMs);
  if (voteMs >= minMs)
    return `A vote takes ${ms(voteMs)}: raise the timeouts, and keep the heartbeat below the minimum.`;
  const usualMs = usualHeartbeatMs(minMs);
  const heartbeat =
    s.heartbeatMs > usualMs ? `of at most ${ms(usualMs)}` : `shorter than ${s.heartbeatMs} ms`;
  return `Set a heartbeat ${heartbeat}, ${s.loss > 0 ? 'a lower loss, ' : ''}or longer election timeouts.`;
}

/**
 * Returns warnings and notes about cluster settings, most harmful first.
 * @param roundTripMs round trip measured on the running cluster, including added delays, or null if unknown
 * @param writeMs time of a durable write
 * @param waitsLonger whether candidates may wait longer than their range, as with a range of their own or late timers
 */
export function remarksOn(
  s: ClusterSettings,
  roundTripMs: number | null = null,
  writeMs = 0,
  waitsLonger = false,
): Remark[] {
  const hopeless = waitsLonger && s.loss < 1 ? null : whyNoElection(s, writeMs);
  // No other change helps until a candidate can win.
  if (hopeless !== null) return [{ level: 'warning', brief: 'No leader can be elected.', text: hopeless }];
  const remarks: Remark[] = [];
  const warn = (brief: string, text: string) => remarks.push({ level: 'warning', brief, text });
  const width = s.electionTimeoutMaxMs - s.electionTimeoutMinMs;
  const { minMs } = shortestRange(s);
  // The width of one range says little about a cluster in which nodes have others.
  const hasOneRange = !hasNodeTimeouts(s);
  const oneWayMs = oneWayMsOf(s, roundTripMs);
  const voteMs = voteMsOf(oneWayMs, writeMs);
  const widthInDelays = width / oneWayMs;

  if (s.nodes > 1) {
    if (voteMs >= minMs)
      warn(
        'A vote outlasts the timeout.',
        hasEqualLinks(s)
          ? `A vote takes ${ms(voteMs)}, longer than the ${ms(minMs)} timeout: candidates time out before they can win. Raise the timeouts.`
          : `A distant vote takes ${ms(voteMs)}, longer than the ${ms(minMs)} timeout: candidates can time out before they win. Raise the timeouts.`,
      );
    if (s.heartbeatMs >= minMs)
      warn(
        'The heartbeat is too slow.',
        `Heartbeats every ${ms(s.heartbeatMs)} are too slow for a ${ms(minMs)} timeout: followers depose a live leader. Shorten the heartbeat.`,
      );
    if (hasOneRange && width === 0)
      warn(
        'Equal timeouts split the votes.',
        'All timeouts are equal: elections end in split votes repeatedly. Widen the range.',
      );
    else if (hasOneRange && widthInDelays <= 1)
      warn(
        'The range is too narrow.',
        `The range is no wider than the latency: nearly every election has a split vote. Widen the range.`,
      );
    if (s.loss >= 0.3)
      warn(
        'The loss is too high.',
        `At ${Number((s.loss * 100).toPrecision(3))}% loss, elections are won and lost by luck. Lower the loss.`,
      );
    if (s.loss > 0 && 2 * s.heartbeatMs > minMs && s.heartbeatMs < minMs)
      warn(
        'No heartbeat may be lost.',
        'One lost heartbeat starts an election: fit at least two into the minimum timeout.',
      );
    if (hasOneRange && widthInDelays > 1 && widthInDelays < RANGE_TOO_NARROW_IN_DELAYS && s.nodes > 2)
      remarks.push({
        level: 'warning',
        brief: 'The range is narrow.',
        text: `The range is ${Number(widthInDelays.toPrecision(2))} × the latency: expect split votes. The thesis advises 10–20 ×.`,
        isRuleOfThumb: true,
      });
    if (s.nodes % 2 === 0)
      remarks.push({
        level: 'note',
        brief: 'Prefer an odd number of nodes.',
        text: `${s.nodes} nodes tolerate ${s.nodes - majorityOf(s.nodes)} crash${s.nodes - majorityOf(s.nodes) === 1 ? '' : 'es'}, the same as ${s.nodes - 1}.`,
      });
  } else
    remarks.push({
      level: 'note',
      brief: 'A single node elects itself.',
      text: 'A single node is its own majority, so it becomes leader immediately.',
    });
  return remarks;
}

/** Timer lateness, as a fraction of the minimum election timeout, at which healthy leaders get deposed. */
const TOO_LATE = 0.2;

/** Warns if timers are so late that the machine cannot keep up. Returns null otherwise or for unknown lateness. */
export function latenessRemark(s: ClusterSettings, timerLateP99Ms: number | null): Remark | null {
  if (timerLateP99Ms === null || timerLateP99Ms < TOO_LATE * shortestRange(s).minMs) return null;
  const load = s.clientLoadPerSecond > 0 ? ' or less load' : '';
  return {
    level: 'warning',
    brief: `Timers are ${ms(Math.round(timerLateP99Ms))} late.`,
    text: `Timers are ${ms(Math.round(timerLateP99Ms))} late: ${s.nodes} nodes are too many for this machine right now. Use fewer nodes${load}.`,
  };
}

export const STRAIN_REMARKS: Readonly<Record<Strain, Remark>> = {
  hectic: {
    level: 'note',
    brief: 'Too much happens to follow.',
    text: 'Too much happens to follow, so events are summed up. The nodes save processor time, and their timers are less exact.',
  },
  halted: {
    level: 'warning',
    brief: 'The nodes are halted.',
    text: 'This computer cannot keep up with the nodes, so they are halted. Use fewer nodes, longer timers or less load.',
  },
};
