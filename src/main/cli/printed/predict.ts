import colors from 'picocolors';
import { isNone } from '../../../shared/delays/distribution';
import { calculatedPerDay, percent, UNKNOWN } from '../../../shared/basics/format';
import type { Prediction, PredictRequest } from '../../../shared/predict/prediction';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { LOOPBACK_ONE_WAY_MS } from '../../../shared/cluster/remarks';
import { clusterInWords, summaryAsJson } from './measure';
import { decimal, proportion, quantileNames, quantiles, row } from '../../../terminal/io/rows';

/** The prediction for people: theory, the simulation, and what the former takes for granted. */
export function predictionAsText(
  { theory, assumptions, simulated, spurious }: Prediction,
  { settings, system, seed }: PredictRequest,
): string {
  const { splitProbability, meanDowntimeMs, floorMs } = theory;
  const lines = [
    '',
    `${colors.bold('Leader crash')}  ${colors.dim(clusterInWords(settings).join(' · '))}`,
    '',
    ...(system === undefined
      ? [
          colors.bold('Theory'),
          row('Split votes per term', splitProbability === null ? UNKNOWN : percent(splitProbability)),
          row('Downtime, ms', `mean ${decimal(meanDowntimeMs, 1)} · at least ${decimal(floorMs, 1)}`),
        ]
      : []),
    row('Assumes', colors.dim(assumptions[0] ?? '')),
    ...assumptions.slice(1).map((assumption) => row('', colors.dim(assumption))),
  ];
  if (simulated !== null) {
    const { summary } = simulated;
    lines.push(
      '',
      `${colors.bold('Simulated')}  ${colors.dim(`${summary.trials} elections · ideal machine · seed ${seed}`)}`,
      ...ideals(settings).map((ideal) => row('', colors.dim(ideal))),
      row('First-term split rate', proportion(summary.firstTermSplitRate)),
      row('Split-vote rate', proportion(summary.splitVoteRate)),
      row('Downtime, ms', quantileNames()),
      row('', quantiles(summary.downtimeMs)),
    );
    if (summary.capped > 0) lines.push(row('', `${summary.capped} elections reached the time cap`));
  }
  lines.push(
    '',
    colors.bold('Without a crash'),
    row('Spurious elections', spurious.rate === null ? UNKNOWN : calculatedPerDay(spurious.rate.perDay)),
    ...spurious.basis.map((part) => row('', colors.dim(part))),
  );
  return `${lines.join('\n')}\n`;
}

/** What an ideal machine does not have, where the numbers depend on it. */
function ideals({ electionTimeoutMinMs, electionTimeoutMaxMs, latency }: ClusterSettings): string[] {
  if (electionTimeoutMinMs === electionTimeoutMaxMs) {
    return ['equal timeouts tie forever in a simulation; on a real machine, timer jitter breaks the tie'];
  }
  if (!isNone(latency)) return [];
  return [
    `messages take no time in a simulation; on loopback they take about ${LOOPBACK_ONE_WAY_MS} ms (--latency ${LOOPBACK_ONE_WAY_MS})`,
  ];
}

/** The same for machines, with the keys of a measurement's summary. */
export function predictionAsJson(
  { theory, assumptions, simulated, spurious }: Prediction,
  { settings, system, seed }: PredictRequest,
): string {
  const result = {
    system,
    cluster: settings,
    theory: { ...theory, assumptions },
    simulated: simulated && {
      seed,
      ...summaryAsJson(simulated.summary),
      capped: simulated.summary.capped,
    },
    spurious: spurious.rate && { ...spurious.rate, basis: spurious.basis },
  };
  return JSON.stringify(result, null, 2);
}
