import type { Hosting } from '../../shared/cluster/control/hosted';
import { delayQuantile } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import { linkDelays } from '../../shared/delays/places';
import type { Experiment } from '../../shared/experiment/experiment';
import { mostPerSecond } from '../../shared/cluster/load';

/** A link or a write counts as no faster than this quantile of its delay. */
const FASTEST_SHARE = 0.01;
/** Clients and fault schedules keep real time, so a node's clock stays this close to it, ms. */
const MOST_ABSORBED_MS = 20;
/** More slack saves little, ms. */
const MOST_SLACK_MS = 5;
/** Less slack saves nothing, ms. */
const LEAST_SLACK_MS = 0.5;
/** The share of the absorbed lateness that slack may use. The rest is for a busy processor. */
const SLACK_SHARE = 0.3;

/** A longer wait for reports costs more heartbeats per trial than it saves sends, ms. */
const BATCH_MS = 50;

/** What the most demanding of these experiments allows the hosts that they share. */
export function hostingFor(experiments: readonly Experiment[]): Hosting {
  const absorbedMs = Math.min(MOST_ABSORBED_MS, ...experiments.map(absorbableMs));
  const slackMs = Math.min(MOST_SLACK_MS, SLACK_SHARE * absorbedMs);
  return {
    absorbedMs,
    slackMs: slackMs < LEAST_SLACK_MS ? 0 : slackMs,
    batchMs: experiments.some(awaitsReports) ? 0 : BATCH_MS,
  };
}

/** Closed-loop clients wait for each answer, and a fault schedule starts with the report of the crash. */
function awaitsReports({ cluster, conditions }: Experiment): boolean {
  return mostPerSecond(cluster) === Infinity || conditions.timeline.length > 0;
}

/**
 * The time from a node's deadline until its vote request or vote must arrive: the write of term and vote, and the link. A
 * pre-vote needs no write. The write counts for no more than the link, because heartbeats have only the link's delay.
 */
function absorbableMs({ cluster, conditions, environment }: Experiment): number {
  const linkMs = fastestMs([...linkDelays(cluster), ...conditions.links.flatMap(({ delay }) => delay ?? [])]);
  const writeMs = fastestMs([environment.persist, ...conditions.slowDisks.map(({ delay }) => delay)]);
  return cluster.preVote ? linkMs : linkMs + Math.min(linkMs, writeMs);
}

function fastestMs(delays: readonly Distribution[]): number {
  return Math.min(...delays.map((delay) => delayQuantile(FASTEST_SHARE, delay)));
}
