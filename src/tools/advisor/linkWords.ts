import { duration, inSeries, percent } from '../../shared/basics/format';
import { medianOf, p99Of } from '../../shared/delays/delayTail';
import { delayInWords } from '../../shared/delays/delayWords';
import { constantPairs, hasLatencyLink, pairsBetweenSites } from '../../shared/delays/places';
import type { AdviceRequest } from '../../shared/predict/adviceRequest';
import { betweenSitesSourceOf, latencySourceOf } from '../../shared/predict/evidence';

/** Describes the delay of the links and its source: one sentence, or with sites one for each kind of link. */
export function linkAssumptions({ environment, evidence }: AdviceRequest): readonly string[] {
  const { nodes, latency, places } = environment;
  const source = latencySourceOf(evidence);
  const delay = `${delayInWords(latency)} (${source})`;
  if (!places) return [`One-way latency between ${nodes} nodes: ${delay}.`];
  const isUsed = hasLatencyLink(environment);
  const excessMs = 2 * (p99Of(latency) - medianOf(latency));
  return [
    `One-way latency between ${nodes} nodes: half the round trip between sites (${betweenSitesSourceOf(evidence)})${isUsed ? `; within a site, ${delay}` : ''}.`,
    ...(evidence?.spreadsBetweenSites
      ? [
          `Spread between sites: each round trip without a distribution of its own keeps its median, and its p99 is ${duration(excessMs)} longer (${source}).${isUsed ? '' : ` The median round trip of ${duration(2 * medianOf(latency))} applies to no link, and only serves to measure that spread.`}`,
        ]
      : []),
  ];
}

/** Returns warnings about an entered latency that no link has, unequal loss, and links between sites that never vary. */
export function linkWarnings({ environment, evidence }: AdviceRequest): readonly string[] {
  const constant = constantPairs(environment);
  const which =
    constant.length === pairsBetweenSites(environment).length
      ? 'between sites'
      : inSeries(constant.map(([a, b]) => `${a}–${b}`));
  return [
    ...(evidence?.latencyIsUnused
      ? ['The latency that you gave has no effect: every link has the round trip of its sites.']
      : []),
    ...(evidence?.lowestLoss === undefined
      ? []
      : [
          `The pings show a loss of ${percent(evidence.lowestLoss)} to ${percent(environment.loss)} each way. The model gives every link the highest, which can overstate the elections. To try another rate, enter it as the loss.`,
        ]),
    ...(constant.length > 0
      ? [
          `The round trips ${which} are assumed constant, so no heartbeat on them is late. To let them vary, enter the median and p99 of one round trip, or ping output.`,
        ]
      : []),
  ];
}
