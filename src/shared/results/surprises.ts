import { flagHint } from '../basics/audience';
import { duration } from '../basics/format';
import type { Experiment } from '../experiment/experiment';
import type { RunSummary } from './runStatistics';

/** This file explains figures that follow from a setting, but look like a fault of the cluster. */

/** The share of the median client downtime from which the interval between commands is named. */
const NOTABLE_INTERVAL = 0.25;

/** Returns each remark once, for the first of a run's or a sweep's results to which it applies. */
export function surprisesIn(
  results: readonly { readonly experiment: Experiment; readonly summary: RunSummary }[],
): string[] {
  return [preVoteAloneInWords, commandIntervalInWords, stuckInWords].flatMap((inWords) =>
    results.flatMap(({ experiment, summary }) => inWords(experiment, summary) ?? []).slice(0, 1),
  );
}

/** Says that the interval between commands is much of the client downtime, or returns null if it is not. */
function commandIntervalInWords(
  { cluster }: Experiment,
  { clients, availability }: RunSummary,
): string | null {
  const medianMs = availability?.outcome === 'unaffected' ? null : (clients?.downtimeMs.p50 ?? null);
  if (medianMs === null || cluster.clients || cluster.clientLoadPerSecond === 0) return null;
  const intervalMs = 1000 / cluster.clientLoadPerSecond;
  return intervalMs < NOTABLE_INTERVAL * medianMs
    ? null
    : `Client downtime includes the wait for the next command, and commands are ${duration(intervalMs)} apart. Raise the client load to measure the outage itself.`;
}

function stuckInWords(_: Experiment, { availability }: RunSummary): string | null {
  return availability?.trials.stuck
    ? 'A trial that is stuck has the observation time as its downtime. The outage lasts until the failure is repaired.'
    : null;
}

/** Says why PreVote did not protect a healthy leader of the built-in nodes, or returns null if nothing suggests that. */
function preVoteAloneInWords(
  { cluster, system }: Experiment,
  { rejoin, spurious }: RunSummary,
): string | null {
  const disrupted = (rejoin?.leaderDeposed.successes ?? 0) + (spurious?.elections ?? 0);
  return system === undefined && cluster.preVote && !cluster.checkQuorum && disrupted > 0
    ? `With PreVote alone, a node with an up-to-date log can still depose a healthy leader. In thesis §9.6, voters that hear from a leader refuse; the built-in nodes do so only with CheckQuorum${flagHint('--check-quorum')}.`
    : null;
}
