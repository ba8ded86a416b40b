import type { NodeId } from '../../../shared/basics/ids';
import type { StampedFact } from '../../../shared/cluster/facts';
import { disturbanceOf } from '../../state/cluster/laneUpdates';
import type { Section } from '../../state/cluster/section';
import type { WatchedTrace } from '../timeline/timeline';
import type { Outage } from '../../state/cluster/outages';

export interface Election {
  readonly section: Section;
  readonly outage: Outage;
}

/** Time shown before and after an outage, in heartbeat intervals: enough to see both leaders' heartbeats. */
const HEARTBEATS = { before: 1.5, after: 1 };

/** The most changes of one node's role or term in a timeline. Of a longer outage, only the end is shown. */
const MOST_SPANS = 30;

/** Returns the time and term of a candidacy or of an answer to one, and nothing for any other fact. */
function ballotOf({ atMs, fact }: StampedFact): { atMs: number; term: number }[] {
  if (fact.type === 'voteAnswered' && !fact.preVote) return [{ atMs, term: fact.term }];
  return fact.type === 'roleChanged' && fact.role === 'candidate' ? [{ atMs, term: fact.term }] : [];
}

/** Returns when the first of an outage's terms had a candidate. The old leader may still have had its majority then. */
function openingMs({ section, outage: { fromMs, toMs, ledFromMs } }: Election): number {
  const ballots = section.facts.flatMap(ballotOf);
  const terms = new Set(ballots.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs).map(({ term }) => term));
  const firstMs = ballots.reduce(
    (first, { atMs, term }) => (terms.has(term) ? Math.min(first, atMs) : first),
    fromMs,
  );
  return Math.max(firstMs, ledFromMs);
}

/** Returns the timeline of an outage, from the facts and messages that the window received; null if they are gone. */
export function electionTrace({ section, outage }: Election): WatchedTrace | null {
  if (outage.toMs <= section.factsDroppedMs) return null;
  const { heartbeatMs: intervalMs, electionTimeoutMaxMs } = section.cluster.settings;
  const heartbeatMs =
    Math.min(intervalMs, electionTimeoutMaxMs) * (section.series.slowdown.at(outage.fromMs) ?? 1);
  const wantedMs = openingMs({ section, outage }) - HEARTBEATS.before * heartbeatMs;
  const legibleMs = [...section.nodes.values()].flatMap(
    ({ lane }) => lane.spans(wantedMs, outage.toMs).at(-MOST_SPANS)?.fromMs ?? [],
  );
  const fromMs = Math.max(section.fromMs, section.factsDroppedMs, wantedMs, ...legibleMs);
  const recoveredMs = outage.downtime?.toMs ?? null;
  const toMs = Math.min(section.toMs, (recoveredMs ?? outage.toMs) + HEARTBEATS.after * heartbeatMs);
  const within = <T extends { readonly atMs: number }>(all: readonly T[]): T[] =>
    all.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs).sort((a, b) => a.atMs - b.atMs);
  const spans = [...section.nodes.values()].flatMap(({ lane }) => lane.spans(fromMs, toMs));
  const downs = spans.filter(({ state }) => state === 'down');
  const isDown = (node: NodeId, atMs: number): boolean =>
    downs.some(
      (span) => span.node === node && span.fromMs <= atMs && (atMs < span.toMs || span.toMs === toMs),
    );
  const voting = spans.filter((span) => span.isLearner !== true && span.toMs >= outage.toMs);
  return {
    nodes: Math.max(1, ...spans.map(({ node }) => node)),
    voters: [...new Set(voting.map(({ node }) => node))],
    fromMs,
    toMs,
    leaderless: {
      fromMs: Math.max(fromMs, outage.lastFromMs),
      toMs: outage.toMs,
      isLowerBound: outage.isLowerBound || fromMs > outage.lastFromMs,
    },
    recoveredMs,
    spans,
    facts: within(section.facts),
    messages: within(section.messages).map(({ kind, from, to, term, atMs, delayMs }) => {
      const arrivedMs = delayMs === null || isDown(to, atMs + delayMs) ? null : atMs + delayMs;
      return { kind, from, to, term, sentMs: atMs, arrivedMs };
    }),
    traceEvery: section.series.traceEvery.at(outage.toMs) ?? 1,
    disturbances: within(section.marks).map(disturbanceOf),
  };
}
