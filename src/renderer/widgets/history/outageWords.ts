import { nodeLetter } from '../../../shared/basics/ids';
import { count, duration, plural } from '../../basics/format';
import type { Outage } from '../../state/cluster/outages';
import { markWords } from './markWords';

/**
 * Returns the possible labels of an outage, most informative first, e.g. "crash A · split vote · downtime 485 ms".
 *
 * @param isTimed false in a scenario, where the length would include the time that the user spends reading
 */
export function outageLabels(outage: Outage, isTimed: boolean): readonly string[] {
  const [cause, brief] = causeWords(outage);
  const splits = splitWords(outage);
  const downtime = isTimed ? downtimeWords(outage) : null;
  const figure = downtime ?? (isTimed ? lengthWords(outage) : '');
  const named = downtime === null ? figure : `downtime ${downtime}`;
  // The event log gives the time until the election, so the longest label relates the two figures.
  const both = downtime === null ? figure : `${named} (elected after ${lengthWords(outage)})`;
  const pace = isTimed && outage.isSlowed ? ' in slow motion' : '';
  const labels = [
    [cause, splits, both + pace],
    [cause, splits, named + pace],
    [brief, splits, named],
    [brief, splits, figure],
    [brief, figure],
    [brief],
  ];
  return [...new Set(labels.map((parts) => parts.filter(Boolean).join(' · ')))];
}

/** Describes how an outage ended, e.g. "B leads term 3 after 470 ms without a leader". */
export function outcomeWords(outage: Outage): string {
  const { winner } = outage;
  const length = lengthWords(outage);
  if (outage.periods > 1)
    return `The cluster lost its leader ${timesWords(outage)} in ${duration(outage.toMs - outage.fromMs)}, and had none for ${length}`;
  if (winner === null) return `No leader for ${length}`;
  const leads = `${nodeLetter(winner.node)} leads term ${count(winner.term)}`;
  const downtime = downtimeWords(outage);
  return downtime === null
    ? `${leads} after ${length} without a leader`
    : `${leads} after ${downtime} of downtime: ${length} without a leader, and the rest until its followers heard from it`;
}

export function splitWords({ splitVotes, isIncomplete }: Outage): string {
  if (isIncomplete) return splitVotes === 0 ? 'votes not recorded' : `≥ ${plural(splitVotes, 'split vote')}`;
  return splitVotes === 0 ? '' : splitVotes === 1 ? 'split vote' : plural(splitVotes, 'split vote');
}

function timesWords({ periods, isIncomplete }: Outage): string {
  return `${isIncomplete ? '≥ ' : ''}${count(periods)} times`;
}

function causeWords(outage: Outage): readonly [full: string, brief: string] {
  const { cause, periods } = outage;
  if (periods > 1) return [`no leader ${timesWords(outage)}`, `no leader ${timesWords(outage)}`];
  if (cause === null) return ['no leader', 'no leader'];
  return cause === 'start' ? [cause, cause] : markWords(cause);
}

function downtimeWords({ downtime }: Outage): string | null {
  return downtime && duration(downtime.toMs - downtime.fromMs);
}

function lengthWords({ leaderlessMs, isLowerBound }: Outage): string {
  return `${isLowerBound ? '≥ ' : ''}${duration(leaderlessMs)}`;
}
