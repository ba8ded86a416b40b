import { facts, lead, numbers, section, text } from '../../../shared/blocks/blocks';
import { decimal, rateCell } from '../../../shared/blocks/cells';
import { QUANTILE_HEAD, quantileRow } from '../../../shared/blocks/runBlocks';
import { isNone } from '../../../shared/delays/distribution';
import { calculatedPerDay, percent, UNKNOWN } from '../../../shared/basics/format';
import type { Prediction, PredictRequest } from '../../../shared/predict/prediction';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { LOOPBACK_ONE_WAY_MS } from '../../../shared/cluster/remarks';
import type { SystemId } from '../../../shared/systems';
import { clusterInWords, summaryAsJson } from './measure';
import { blocksAsText } from '../../../terminal/io/blockLines';

type Asked = Omit<PredictRequest, 'system'> & { readonly system?: SystemId | undefined };

/** The prediction for people: theory, the simulation, and what the former takes for granted. */
export function predictionAsText(
  { theory, assumptions, simulated, spurious }: Prediction,
  { settings, system, seed }: Asked,
): string {
  const { splitProbability, meanDowntimeMs, floorMs } = theory;
  const notes = (title: string, sentences: readonly string[]) =>
    sentences.map((sentence, i) => [i === 0 ? title : '', { text: sentence, tone: 'soft' }] as const);
  const summary = simulated?.summary;
  return blocksAsText([
    lead({ text: 'Leader crash', detail: clusterInWords(settings).join(' · ') }),
    system === undefined
      ? section(
          'Theory',
          facts([
            ['Split votes per term', percent(splitProbability)],
            ['Downtime, ms', `mean ${decimal(meanDowntimeMs)} · at least ${decimal(floorMs)}`],
            ...notes('Assumes', assumptions),
          ]),
        )
      : facts(notes('Assumes', assumptions)),
    summary !== undefined &&
      section(
        { text: 'Simulated', detail: `${summary.trials} elections · ideal machine · seed ${seed}` },
        facts([
          ...notes('', ideals(settings)),
          ['First-term split rate', rateCell(summary.firstTermSplitRate)],
          ['Split-vote rate', rateCell(summary.splitVoteRate)],
        ]),
        numbers(QUANTILE_HEAD, [quantileRow('', summary.downtimeMs)]),
        summary.capped > 0 && text(`${summary.capped} elections reached the time cap`),
      ),
    section(
      'Without a crash',
      facts([
        ['Spurious elections', spurious.rate === null ? UNKNOWN : calculatedPerDay(spurious.rate.perDay)],
        ...notes('', spurious.basis),
      ]),
    ),
  ]);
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
  { settings, system, seed }: Asked,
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
