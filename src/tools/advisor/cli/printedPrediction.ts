import { failuresCommand } from '../../../lab/report/failuresCommand';
import { recommendationLead, tradeBlocks } from '../../../shared/blocks/adviceBlocks';
import { blocksOf, facts, lead, numbers, section, text, type Block } from '../../../shared/blocks/blocks';
import { decimal, rateCell } from '../../../shared/blocks/cells';
import { deafLeaderBlocks, deafLeaderOfSystem } from '../../../shared/blocks/deafLeaderBlocks';
import { QUANTILE_HEAD, quantileRow } from '../../../shared/blocks/runBlocks';
import { winRows } from '../../../shared/blocks/winBlocks';
import { nodeLetter } from '../../../shared/basics/ids';
import { RETRANSMISSION_IN_WORDS } from '../../../shared/delays/retransmission';
import { delayInWords } from '../../../shared/delays/delayWords';
import type { NamedFile } from '../../../shared/delays/linkFiles';
import type { RangeAdvice } from '../../../shared/predict/advice';
import {
  isAssumedHeartbeat,
  NO_LOST_HEARTBEAT,
  writeRateInWords,
} from '../../../shared/predict/adviceFigures';
import {
  hasNodeTimeouts,
  NO_RECOMMENDATION,
  nodeTimeoutsInShort,
} from '../../../shared/cluster/nodeTimeouts';
import { constantPairs, linkDelays } from '../../../shared/delays/places';
import { siteLossWarning } from '../../../shared/delays/siteLoss';
import { asExperimentFields } from '../../../shared/experiment/liveSettings';
import { predictedPercent } from '../../../shared/predict/predictedRate';
import { caveatsInWords } from '../../../shared/predict/caveatWords';
import type { RateCaveats } from '../../../shared/predict/rateCaveats';
import { NO_DEADLINE } from '../../../shared/predict/unstatedTraits';
import { stating } from '../../../shared/cluster/traits';
import { whoWins, type WhoWins } from '../../../shared/results/whoWins';
import { switchesInWords } from '../../../shared/settings/assumptions';
import { isNone } from '../../../shared/delays/distribution';
import {
  boundsInWords,
  calculatedPerDay,
  count,
  duration,
  interval,
  predictedPerDay,
  rangeInWords,
  threeDigits,
  UNKNOWN,
} from '../../../shared/basics/format';
import {
  PREDICTED_ELECTIONS,
  type Prediction,
  type PredictQuestion,
  type SimulatedCrashes,
} from '../../../shared/predict/prediction';
import { ASSUMED_STALLS } from '../../../shared/cluster/machineSettings';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { LOOPBACK_ONE_WAY_MS } from '../../../shared/cluster/remarks';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { waitQuantile, type ElectionRules } from '../../../shared/systems/elections';
import { timedFailureOf } from '../../../shared/systems/system';
import { clusterInWords } from '../../../shared/results/runs/settingsLine';
import { blocksAsText } from '../../../terminal/io/blockLines';
import type { RangeAnswer } from '../computeAdvice';

export interface Asked extends PredictQuestion {
  /** The part of `cluster` that `--json` has under that key. */
  readonly settings: ClusterSettings;
  readonly system?: SystemId | undefined;
  /** The rules of a system that is only modelled. The range in `settings` merely approximates them. */
  readonly rules?: ElectionRules | undefined;
  /** The keys of the flags that were given. */
  readonly typed: ReadonlySet<string>;
  /** The files from which the cluster's delays were read. */
  readonly files: readonly NamedFile[];
  readonly caveats: RateCaveats;
  /** How the simulated load differs from the stated one, if it does. */
  readonly loadCaveats: readonly string[];
  /** The warning on these timeouts, and its remedy, if any. */
  readonly warnings: readonly string[];
}

/** Formats a prediction: the recommendation with its table if there is one, or else the figures of these settings. */
export function predictionAsText(prediction: Prediction, asked: Asked, range: RangeAnswer | null): string {
  if (range !== null)
    return blocksAsText([
      answerBlocks(prediction, asked, range),
      text(basisOf(prediction, asked, range), 'soft'),
    ]);
  const failure = timedFailureOf(asked.system === undefined ? {} : SYSTEMS[asked.system]);
  return blocksAsText([
    text(asked.warnings, 'warn'),
    text(siteLossWarning(asked.cluster), 'warn'),
    lead({ text: `Leader ${failure}`, detail: settingsInWords(asked) }),
    figureBlocks(prediction, asked),
    onDeafLeader(asked, null),
  ]);
}

/** Builds the answer with which both `predict` and `advise` begin. */
export function answerBlocks({ simulated }: Prediction, asked: Asked, range: RangeAnswer): Block[] {
  const { settings } = asked;
  return blocksOf(
    text([...asked.warnings, ...range.alerts], 'warn'),
    recommendationLead(range, isAssumedHeartbeat(range.request, range.recommended.heartbeatMs)),
    text(`Now: ${settingsInWords(asked)}`, 'soft'),
    tradeBlocks(range, 'current', [
      facts(winRows(predictedWins(simulated, asked), `Who wins at ${rangeInWords(settings)}`)),
      caveatBlocks(asked),
      text(range.remarks, 'warn'),
    ]),
    onDeafLeader(asked, range),
  );
}

function settingsInWords(asked: Asked): string {
  const { settings, system, rules } = asked;
  const assumesHeartbeat = system === undefined && !asked.typed.has('heartbeat');
  const waits = rules && {
    electionTimeoutMinMs: waitQuantile(rules.follower, 0),
    electionTimeoutMaxMs: waitQuantile(rules.follower, 1),
  };
  return clusterInWords({ ...settings, ...waits }, assumedInWords(asked), { assumesHeartbeat }).join(' · ');
}

/** The systems that the lab can run have no `rules` here, and their leaders all step down. */
function onDeafLeader({ cluster, files, system, rules }: Asked, advice: RangeAdvice | null): Block[] {
  if (system === undefined) return deafLeaderBlocks(cluster, failuresCommand(cluster, files, advice));
  return text(rules ? deafLeaderOfSystem(system, rules) : null);
}

function caveatBlocks({ caveats, loadCaveats, settings }: Asked): Block[] {
  return text([...loadCaveats, ...caveatsInWords(caveats, settings)], 'warn');
}

/** Returns the sentences that say what a recommendation's figures rest on. */
function basisOf(
  { simulated, assumptions }: Prediction,
  asked: Asked,
  { recommended, withoutTraits }: RangeAdvice,
): string[] {
  const { cluster } = asked;
  const { blockingWrites, transport } = { ...cluster, ...stating(withoutTraits?.traits ?? [], true) };
  const { perDay, duration: length } = cluster.stalls;
  const stalls = `${threeDigits(perDay)} stalls per day per node, ${cluster.assumed.stalls ? `averaging ${ASSUMED_STALLS.duration.meanMs} ms (--stall)` : `of ${delayInWords(length)}`}`;
  const waiting = blockingWrites
    ? `Heartbeats ${cluster.blockingWrites ? '' : 'may '}wait for the leader’s writes`
    : cluster.checkQuorum && 'Replies to heartbeats wait for the follower’s writes';
  const writes =
    waiting === false
      ? []
      : [`${waiting}: ${writeRateInWords(cluster)}, set by --write-rate, a metrics page or --load.`];
  return [
    `The leader survives a pause of ${duration(recommended.outlook.survivesPauseMs)} ${NO_LOST_HEARTBEAT}. Spurious elections assume ${stalls}.`,
    ...writes,
    ...(transport === 'tcp' && cluster.loss > 0 ? [RETRANSMISSION_IN_WORDS] : []),
    NO_DEADLINE,
    ...(simulated === null
      ? assumptions.slice(-1)
      : [sampleInWords(simulated, asked), ...ideals(asked.settings)]),
    ...(asked.elections < PREDICTED_ELECTIONS
      ? ['The range is chosen on a larger sample, whatever --trials and --seed are.']
      : []),
    // Without CheckQuorum, the table of failures is the next step, and a terminal of 24 lines has room for only one.
    ...(cluster.checkQuorum
      ? ['For a downtime goal, add --goal-p99 MS. For the formulas, add --trials 0.']
      : []),
  ];
}

function sampleInWords({ summary }: SimulatedCrashes, { seed }: Asked): string {
  const { trials, capped, splitVoteRate, downtimeIntervals } = summary;
  const p99 = boundsInWords(downtimeIntervals.p99, duration);
  const unfinished = capped === 0 ? '' : `; ${count(capped)} reached the time cap`;
  return `Current 95% CI: ${interval(splitVoteRate)} split votes${p99 ? `, p99 ${p99}` : ''} (${count(trials)} crashes, seed ${seed}${unfinished}).`;
}

/** Builds the simulated figures, or without a simulation those of the formulas, and the spurious elections. */
function figureBlocks({ theory, assumptions, simulated, spurious }: Prediction, asked: Asked): Block[] {
  const { system } = asked;
  const { splitProbability, meanDowntimeMs, floorMs } = theory;
  return blocksOf(
    system !== undefined && facts(notes('Assumes', assumptions)),
    simulated !== null && simulatedSection(simulated, asked),
    caveatBlocks(asked),
    system === undefined &&
      simulated === null &&
      section(
        'Theory',
        facts([
          ['Split votes per term', predictedPercent(splitProbability)],
          ['Downtime, ms', `mean ${decimal(meanDowntimeMs)} · at least ${decimal(floorMs)}`],
          ...notes('Assumes', assumptions),
        ]),
      ),
    section(
      'Without a crash',
      facts([
        ['Spurious elections', spuriousInWords(spurious.rate?.perDay, asked)],
        ...notes('', spurious.basis),
      ]),
    ),
    system === undefined && hasNodeTimeouts(asked.settings) && text(NO_RECOMMENDATION, 'soft'),
    system !== undefined && text(`For recommended timeouts, run raft-lab advise --for ${system}.`, 'soft'),
  );
}

function spuriousInWords(perDay: number | undefined, { cluster }: Asked): string {
  return perDay === undefined
    ? UNKNOWN
    : (cluster.assumed.stalls ? calculatedPerDay : predictedPerDay)(perDay);
}

function simulatedSection({ summary, lostTermRate }: SimulatedCrashes, asked: Asked): Block | null {
  return section(
    { text: 'Simulated', detail: `${summary.trials} elections · ideal machine · seed ${asked.seed}` },
    facts([
      ...notes('', [...constantLinks(asked.settings), ...ideals(asked.settings)]),
      ['Split-vote rate', rateCell(summary.splitVoteRate)],
      lostTermRate !== undefined && ['Lost-term rate', rateCell(lostTermRate, 'any cause')],
      ...winRows(predictedWins({ summary }, asked)),
    ]),
    numbers(QUANTILE_HEAD, [quantileRow('', summary.downtimeMs)]),
    summary.capped > 0 &&
      text(
        `${summary.capped} elections reached the time cap${summary.trials < asked.elections ? ', so no more were simulated' : ''}`,
      ),
  );
}

export function askedCluster({ settings, cluster: { down } }: Asked): ReturnType<typeof asExperimentFields> {
  return asExperimentFields(settings, { down });
}

function predictedWins(simulated: Pick<SimulatedCrashes, 'summary'> | null, asked: Asked): WhoWins | null {
  return whoWins({ kind: 'leader-crash', ...askedCluster(asked) }, simulated?.summary ?? {}, {
    isPredicted: true,
  });
}

function notes(title: string, sentences: readonly string[]) {
  return sentences.map((sentence, i) => [i === 0 ? title : '', { text: sentence, tone: 'soft' }] as const);
}

function assumedInWords(asked: Asked): string[] {
  const { settings, cluster } = asked;
  const { persist, timerNoise, timerQuantumMs, candidateTimeout, leader, down } = cluster;
  const ticks = cluster.timerPhase === 'own' ? 'separately' : 'together';
  return [
    ...(settings.nodeTimeouts ? [nodeTimeoutsInShort(settings.nodeTimeouts)] : []),
    `write ${delayInWords(persist)}`,
    ...switchesInWords(settings),
    ...(asked.rules?.ranked ? ['priorities delay a candidate by several timeouts'] : []),
    ...(down.length > 0 ? [`${down.map(nodeLetter).join(', ')} down`] : []),
    ...(timerQuantumMs ? [`timers tick ${ticks} every ${timerQuantumMs} ms`] : []),
    ...(isNone(timerNoise) ? [] : [`timer noise ${delayInWords(timerNoise)}`]),
    ...(candidateTimeout ? [`candidates ${rangeInWords(candidateTimeout)}`] : []),
    ...(leader === undefined ? [] : [`leader ${nodeLetter(leader)}`]),
  ];
}

/** A recommendation has a warning of its own on this. */
function constantLinks(settings: ClusterSettings): string[] {
  return constantPairs(settings).length > 0
    ? ['Round trips between sites are assumed constant. To let them vary, add --jitter.']
    : [];
}

/** Returns caveats for settings under which the simulation's ideal machine differs notably from a real one. */
function ideals(settings: ClusterSettings): string[] {
  const { electionTimeoutMinMs, electionTimeoutMaxMs, places } = settings;
  if (electionTimeoutMinMs === electionTimeoutMaxMs && !hasNodeTimeouts(settings)) {
    return ['Equal timeouts tie forever in a simulation; on a real machine, timer jitter breaks the tie.'];
  }
  const isInstant = linkDelays(settings).some(isNone);
  if (isInstant && places) return ['Messages within a site are assumed to take no time (--latency).'];
  if (!isInstant) return [];
  return [
    `Messages take no time in a simulation; on loopback they take about ${LOOPBACK_ONE_WAY_MS} ms (--latency ${LOOPBACK_ONE_WAY_MS}).`,
  ];
}
