import type { NodeId } from '../../../shared/basics/ids';
import { disturbanceOf } from '../../state/cluster/laneUpdates';
import type { Section } from '../../state/cluster/section';
import type { WatchedTrace } from '../timeline/timeline';
import type { Outage } from './outages';

export interface Election {
  readonly section: Section;
  readonly outage: Outage;
}

/** Time shown before and after an outage, in heartbeat intervals: enough to see both leaders' heartbeats. */
const HEARTBEATS = { before: 1.5, after: 1 };

/** Returns the timeline of an outage, from the facts and messages that the window received. */
export function electionTrace({ section, outage }: Election): WatchedTrace {
  const heartbeatMs = section.cluster.settings.heartbeatMs * (section.series.slowdown.at(outage.fromMs) ?? 1);
  const fromMs = Math.max(section.fromMs, outage.openedMs - HEARTBEATS.before * heartbeatMs);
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
    leaderless: { fromMs: outage.fromMs, toMs: outage.toMs, isLowerBound: outage.isLowerBound },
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
