import { recommendationLead, tradeBlocks } from '../../../shared/blocks/adviceBlocks';
import { facts, lead, numbers, section, text } from '../../../shared/blocks/blocks';
import { decimal, rateCell } from '../../../shared/blocks/cells';
import { QUANTILE_HEAD, quantileRow } from '../../../shared/blocks/runBlocks';
import { nodeLetter } from '../../../shared/basics/ids';
import { delayInWords } from '../../../shared/delays/delayWords';
import type { Recommendation } from '../../../shared/predict/advice';
import { rangeInWords } from '../../../shared/predict/adviceFigures';
import { ASSUMED_WRITE } from '../../../shared/experiment/chargedWrites';
import { isNone } from '../../../shared/delays/distribution';
import { calculatedPerDay, percent, UNKNOWN } from '../../../shared/basics/format';
import type { Prediction, PredictRequest, SimulatedSettings } from '../../../shared/predict/prediction';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { LOOPBACK_ONE_WAY_MS } from '../../../shared/cluster/remarks';
import type { SystemId } from '../../../shared/systems';
import { clusterInWords, summaryAsJson } from './measure';
import { blocksAsText } from '../../../terminal/io/blockLines';

type Asked = Omit<PredictRequest, 'system'> & SimulatedSettings & { readonly system?: SystemId | undefined };

export function predictionAsText(
  { theory, assumptions, simulated, spurious }: Prediction,
  asked: Asked,
  recommendation: Recommendation | null,
): string {
  const { settings, system, seed, persist, timerNoise } = asked;
  const machine = [persist, timerNoise].some((delay) => delay && !isNone(delay)) ? [] : ['ideal machine'];
  const { splitProbability, meanDowntimeMs, floorMs } = theory;
  const notes = (title: string, sentences: readonly string[]) =>
    sentences.map((sentence, i) => [i === 0 ? title : '', { text: sentence, tone: 'soft' }] as const);
  const summary = simulated?.summary;
  return blocksAsText([
    lead({
      text: 'Leader crash',
      detail: [...clusterInWords(settings), ...simulatedInWords(asked)].join(' · '),
    }),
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
        {
          text: 'Simulated',
          detail: [`${summary.trials} elections`, ...machine, `seed ${seed}`].join(' · '),
        },
        facts([
          ...notes('', ideals(settings)),
          ['First-term split rate', rateCell(summary.firstTermSplitRate)],
          ['Split-vote rate', rateCell(summary.splitVoteRate)],
        ]),
        numbers(QUANTILE_HEAD, [quantileRow('', summary.downtimeMs)]),
        summary.capped > 0 &&
          text(
            `${summary.capped} elections reached the time cap${summary.trials < asked.elections ? ', so no more were simulated' : ''}`,
          ),
      ),
    section(
      'Without a crash',
      facts([
        ['Spurious elections', spurious.rate === null ? UNKNOWN : calculatedPerDay(spurious.rate.perDay)],
        ...notes('', spurious.basis),
      ]),
    ),
    recommendation !== null && [
      recommendationLead(recommendation),
      tradeBlocks(recommendation, 'current'),
      text(
        `These figures assume no clients and a durable write of ${delayInWords(persist ?? ASSUMED_WRITE)} (--persist). To set limits, use raft-lab advise.`,
        'soft',
      ),
    ],
    system !== undefined && text(`For recommended timeouts, run raft-lab advise --for ${system}.`, 'soft'),
  ]);
}

function simulatedInWords({ persist, timerNoise, candidateTimeout, leader }: SimulatedSettings): string[] {
  return [
    ...(persist ? [`write ${delayInWords(persist)}`] : []),
    ...(timerNoise ? [`timer noise ${delayInWords(timerNoise)}`] : []),
    ...(candidateTimeout ? [`candidates ${rangeInWords(candidateTimeout)}`] : []),
    ...(leader === undefined ? [] : [`leader ${nodeLetter(leader)}`]),
  ];
}

/** Returns caveats for settings under which the simulation's ideal machine differs notably from a real one. */
function ideals({ electionTimeoutMinMs, electionTimeoutMaxMs, latency }: ClusterSettings): string[] {
  if (electionTimeoutMinMs === electionTimeoutMaxMs) {
    return ['equal timeouts tie forever in a simulation; on a real machine, timer jitter breaks the tie'];
  }
  if (!isNone(latency)) return [];
  return [
    `messages take no time in a simulation; on loopback they take about ${LOOPBACK_ONE_WAY_MS} ms (--latency ${LOOPBACK_ONE_WAY_MS})`,
  ];
}

/** Formats a prediction as JSON. The `simulated` part has the same keys as the summary of a measurement. */
export function predictionAsJson(
  { theory, assumptions, simulated, spurious }: Prediction,
  { settings, system, seed, persist, timerNoise, candidateTimeout, leader }: Asked,
  recommendation: Recommendation | null,
): string {
  const result = {
    system,
    cluster: settings,
    persist,
    timerNoise,
    candidateTimeout,
    leader,
    theory: { ...theory, assumptions },
    simulated: simulated && {
      seed,
      ...summaryAsJson(simulated.summary),
      capped: simulated.summary.capped,
    },
    spurious: spurious.rate && { ...spurious.rate, basis: spurious.basis },
    recommendation,
  };
  return JSON.stringify(result, null, 2);
}
