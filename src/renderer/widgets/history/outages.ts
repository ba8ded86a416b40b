import { majorityOf, nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import type { StampedFact } from '../../../shared/cluster/facts';
import type { LabEvent } from '../../../shared/cluster/labEvent';
import { count, duration, plural } from '../../basics/format';
import type { Section } from '../../state/cluster/section';
import type { Band } from './bands';
import { markWords } from './markWords';

/** A period in which no leader could reach a majority. */
export interface Outage {
  readonly fromMs: number;
  readonly toMs: number;
  /** Precedes `fromMs` if one of the outage's terms had a candidate while the old leader still had its majority. */
  readonly openedMs: number;
  /** The fault that preceded the outage, `start` for a cluster's first election, or null if there was neither. */
  readonly cause: LabEvent | 'start' | null;
  readonly splitVotes: number;
  /** The leader that ended the outage, or null if it lasted until the end of its section. */
  readonly winner: Pick<Band, 'node' | 'term'> | null;
  /** The downtime, as the Downtime chart counts it. Null if the lab did not time the outage, or until recovery. */
  readonly downtime: { readonly fromMs: number; readonly toMs: number } | null;
  /** Whether the outage began before the known history. */
  readonly isLowerBound: boolean;
  readonly isSlowed: boolean;
}

/** Longest time from a fault to the outage that it is taken to cause, at full speed, ms. */
const CAUSE_WITHIN_MS = 1000;
/** Time by which a snapshot may show the effect of a fault before the fault's own timestamp, ms. */
const EARLY_MS = 50;

/** Returns the outages of a section, oldest first. @param bands the bands of all its nodes */
export function outagesOf(section: Section, bands: readonly Band[]): readonly Outage[] {
  const reigns = bands
    .flatMap((band) => (band.role === 'leader' ? untilFault(band, section) : []))
    .sort((a, b) => a.fromMs - b.fromMs);
  const firstMs = bands.reduce((first, { fromMs }) => Math.min(first, fromMs), section.toMs);
  const isNew = bands.some(({ fromMs, term }) => fromMs === firstMs && term === 0);
  const voters = votersOf(section.cluster).length;
  const ballots = section.facts.flatMap(ballotOf);
  const outages: Outage[] = [];
  let fromMs = firstMs;
  for (const winner of [...reigns, null]) {
    const toMs = winner?.fromMs ?? section.toMs;
    if (toMs > fromMs) {
      const slowdown = section.series.slowdown.at(fromMs) ?? 1;
      const sinceMs = Math.max(fromMs - CAUSE_WITHIN_MS * slowdown, outages.at(-1)?.toMs ?? -Infinity);
      const faults = section.marks.filter(({ kind, atMs }) => kind === 'fault' && atMs >= sinceMs);
      const fault =
        faults.findLast(({ atMs }) => atMs <= fromMs) ?? faults.find(({ atMs }) => atMs <= fromMs + EARLY_MS);
      const openedMs = Math.max(openingMs(ballots, fromMs, toMs), outages.at(-1)?.toMs ?? firstMs);
      const facts = section.facts.filter(({ atMs }) => atMs >= openedMs && atMs <= toMs);
      outages.push({
        fromMs,
        toMs,
        openedMs,
        cause: fromMs === firstMs && isNew ? 'start' : (fault ?? null),
        splitVotes: splitVotesIn(facts, voters, winner?.term),
        winner,
        downtime: winner && downtimeOf(winner, fromMs, section),
        isLowerBound: fromMs === firstMs && !isNew,
        isSlowed: slowdown > 1,
      });
    }
    fromMs = Math.max(fromMs, winner?.toMs ?? toMs);
  }
  return outages;
}

/** Ends a reign at the fault from which the event log times the next election, so that both give one duration. */
function untilFault(reign: Band, { failovers }: Section): Band[] {
  const next = failovers.find(
    ({ atMs, failover }) => atMs > reign.fromMs && (failover?.term ?? 0) > reign.term,
  );
  const toMs = Math.min(reign.toMs, next?.failover?.faultMs ?? Infinity);
  return toMs < reign.fromMs ? [] : [{ ...reign, toMs }];
}

function downtimeOf({ node, term }: Band, fromMs: number, { failovers }: Section): Outage['downtime'] {
  const { failover, recoveredMs } =
    failovers.find(
      (one) => one.atMs >= fromMs && one.failover?.leader === node && one.failover.term === term,
    ) ?? {};
  if (failover === undefined || recoveredMs === undefined) return null;
  // A downtime that is timed from a later fault covers only part of the outage.
  return Math.abs(failover.faultMs - fromMs) > EARLY_MS
    ? null
    : { fromMs: failover.faultMs, toMs: recoveredMs };
}

/** Returns the time and term of a candidacy or of an answer to one, and nothing for any other fact. */
function ballotOf({ atMs, fact }: StampedFact): { atMs: number; term: number }[] {
  if (fact.type === 'voteAnswered' && !fact.preVote) return [{ atMs, term: fact.term }];
  return fact.type === 'roleChanged' && fact.role === 'candidate' ? [{ atMs, term: fact.term }] : [];
}

function openingMs(ballots: ReturnType<typeof ballotOf>, fromMs: number, toMs: number): number {
  const terms = new Set(ballots.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs).map(({ term }) => term));
  return ballots.reduce((first, { atMs, term }) => (terms.has(term) ? Math.min(first, atMs) : first), fromMs);
}

/**
 * Counts the ended terms in which a majority voted but no candidate had a majority, unless a vote was refused because
 * of an outdated log. A term in which no vote request arrived failed for lack of a network, and is not counted.
 */
function splitVotesIn(facts: readonly StampedFact[], voters: number, wonTerm: number | undefined): number {
  const ballots = new Map<number, Map<NodeId, NodeId>>();
  const refused = new Set<number>();
  const answered = new Set<number>();
  const vote = (term: number, voter: NodeId, candidate: NodeId) =>
    ballots.set(term, (ballots.get(term) ?? new Map<NodeId, NodeId>()).set(voter, candidate));
  for (const { node, fact } of facts) {
    if (fact.type === 'roleChanged' && fact.role === 'candidate') vote(fact.term, node, node);
    if (fact.type !== 'voteAnswered' || fact.preVote) continue;
    answered.add(fact.term);
    if (fact.granted) vote(fact.term, node, fact.candidate);
    else if (fact.reason === 'logBehind') refused.add(fact.term);
  }
  const majority = majorityOf(voters);
  const lastTerm = wonTerm ?? Math.max(...ballots.keys());
  return [...ballots].filter(([term, votes]) => {
    const chosen = [...votes.values()];
    const hasWon = (candidate: NodeId) => chosen.filter((one) => one === candidate).length >= majority;
    const isContested = answered.has(term) && !refused.has(term);
    return term < lastTerm && isContested && chosen.length >= majority && !chosen.some(hasWon);
  }).length;
}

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
  if (winner === null) return `No leader for ${length}`;
  const leads = `${nodeLetter(winner.node)} leads term ${count(winner.term)}`;
  const downtime = downtimeWords(outage);
  return downtime === null
    ? `${leads} after ${length} without a leader`
    : `${leads} after ${downtime} of downtime: ${length} without a leader, and the rest until its followers heard from it`;
}

export function splitWords({ splitVotes }: Outage): string {
  return splitVotes === 0 ? '' : splitVotes === 1 ? 'split vote' : plural(splitVotes, 'split vote');
}

function causeWords({ cause }: Outage): readonly [full: string, brief: string] {
  if (cause === null) return ['no leader', 'no leader'];
  return cause === 'start' ? [cause, cause] : markWords(cause);
}

function downtimeWords({ downtime }: Outage): string | null {
  return downtime && duration(downtime.toMs - downtime.fromMs);
}

function lengthWords({ fromMs, toMs, isLowerBound }: Outage): string {
  return `${isLowerBound ? '≥ ' : ''}${duration(toMs - fromMs)}`;
}
