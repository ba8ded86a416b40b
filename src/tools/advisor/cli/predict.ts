import { requireEnoughNodes } from '../../../lab/trial/requireQuorum';
import { computePrediction } from '../../../lab/predict/computePrediction';
import { predictSetting } from '../../../lab/predict/predictSystem';
import { coreCrashes, needsCore } from '../../../lab/predict/failovers/coreCrashes';
import { crashExperiment } from '../../../lab/predict/failovers/crashExperiment';
import { improvementsFor } from '../../../lab/predict/choice/improvements';
import { jitterCaveat, rateCaveatsOf } from '../../../lab/predict/rateCaveats';
import { adviseRange, recommendRange } from '../../../lab/predict/choice/recommendRange';
import { LabError } from '../../../shared/basics/errors';
import { machineSettingsOf } from '../../../shared/cluster/machineSettings';
import { ASSUMED_WRITE } from '../../../shared/experiment/chargedWrites';
import { asExperimentFields, statementOf, withJudged } from '../../../shared/experiment/liveSettings';
import { clusterQuestion } from '../../../shared/predict/adviceInputs';
import type { RangeAdvice } from '../../../shared/predict/advice';
import { cappedLoadInWords } from '../../../shared/predict/caveatWords';
import { describeCluster, type ClusterDescription } from '../../../shared/predict/description';
import {
  PREDICTED_ELECTIONS,
  type Prediction,
  type PredictQuestion,
} from '../../../shared/predict/prediction';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { hasNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import { hasClients } from '../../../shared/cluster/load';
import { isNone } from '../../../shared/delays/distribution';
import { lossInWords, worstOf } from '../../../shared/delays/linkFiles';
import { filesOfFlags, filesWithRates, type SettingFlag } from '../../../terminal/flags/settings';
import { leastStable } from '../../../shared/systems/elections';
import { measuredSystemSchema } from '../../../shared/cluster/wantedCluster';
import { systemIdSchema, type SystemId } from '../../../shared/systems';
import { bestCaseMs, whyNoElection } from '../../../shared/cluster/noElection';
import { remarksOn } from '../../../shared/cluster/remarks';
import { command, nothing } from '../../../terminal/commandLine/command';
import {
  choice,
  describeDefault,
  grouped,
  integer,
  withDefault,
  type Values,
} from '../../../terminal/commandLine/flag';
import { CLUSTER_FLAGS } from '../../../terminal/flags/cluster';
import { CELL_FLAGS, clusterOf, experimentOf, seed } from '../../../terminal/flags/experiment';
import { withFileRates } from '../../../terminal/flags/fileRates';
import { json } from '../../../terminal/flags/output';
import { reportUnpredictedFlags } from '../../../terminal/flags/unusedFlags';
import { withSystemDefaults } from '../../../terminal/flags/systemDefaults';
import { noteEpisode } from './pingEpisode';
import { predictionAsJson, predictionAsText } from './printedPrediction';
import { instabilityWarnings, withheldIn } from './timeoutWarnings';
import { systemCluster } from './predictedSystem';
import { note, print } from '../../../terminal/io/output';
import { electionRules } from '../../../lab/predict/electionRules';
import { patientBudget } from '../../../lab/predict/failovers/sampleSize';
import { predictionProgress } from '../../../terminal/io/predictionProgress';

const MOST_ELECTIONS = 100_000;

const { timerNoise, timerQuantum, timerPhase, candidateTimeout, leader, down } = CELL_FLAGS;
const persist = describeDefault(`${ASSUMED_WRITE.ms} with durability fsync, else 0`, CELL_FLAGS.persist);
const { stall, stallsPerDay, writeRate } = CELL_FLAGS;
/** `--node-timeout`, whose values are read from the typed text once the system is known. */
const nodeTimeout: SettingFlag = {
  ...CELL_FLAGS.nodeTimeout,
  about: `${CELL_FLAGS.nodeTimeout.about}. With --system, also a single number: C=10000`,
  read: () => undefined,
};
const SIMULATED_FLAGS = {
  persist,
  timerNoise,
  timerQuantum,
  timerPhase,
  ...grouped('Cluster', { nodeTimeout, candidateTimeout, leader, down }),
  writeRate,
  stall,
  stallsPerDay,
};

const FULL_LOAD =
  'With loss or jitter, the downtime can differ. To simulate the full load, use measure --engine simulation.';

export const predict = command({
  takes: nothing,
  flags: withSystemDefaults({
    ...CLUSTER_FLAGS,
    electionTimeout: CELL_FLAGS.electionTimeout,
    ...SIMULATED_FLAGS,
    ...grouped('Cluster', {
      system: choice(
        systemIdSchema.options,
        `Predict for this system, which need not be installed: ${systemIdSchema.options.join(', ')}`,
        '<name>',
      ),
    }),
    ...grouped('Run', {
      trials: withDefault(
        integer(
          { min: 0, max: MOST_ELECTIONS },
          'Number of simulated elections (0: theory only, and no recommendation)',
        ),
        PREDICTED_ELECTIONS,
      ),
      seed: withDefault(seed, 1),
    }),
    ...grouped('Output', {
      json,
    }),
  }),
  examples: [
    'predict --nodes 5 --election-timeout 150-300 --latency 15',
    'predict --nodes 9 --latency 15 --jitter 3',
    'predict --places us-east+london+india --election-timeout 600-1000 --node-timeout A=300-500',
    'predict --nodes 7 --down 2 --stall 400',
    'predict --system etcd --election-timeout 500 --latency 10',
    'predict --system etcd --pre-vote --node-timeout C=10000',
  ],
  run({ trials, system: id, ...read }, _, __, ___, texts) {
    const ownRanges = id === undefined ? texts.get('nodeTimeout') : undefined;
    const flags = {
      ...read,
      nodeTimeout: ownRanges && CELL_FLAGS.nodeTimeout.read(ownRanges, '--node-timeout'),
    };
    const modelled = id === undefined ? null : systemCluster(id, flags, texts);
    const settings = modelled?.settings ?? clusterOf(flags);
    const rules = modelled === null ? undefined : leastStable(modelled.setting.elections);
    const cluster = describeFlags(flags, settings, id);
    requireEnoughNodes('leader-crash', cluster.nodes, cluster.nodes - cluster.down.length);
    const question = { cluster, elections: trials, seed: flags.seed };
    const predictionOf = (asked: PredictQuestion, budgetEvents?: number): Prediction =>
      id === undefined || modelled === null
        ? computePrediction(asked, null, budgetEvents)
        : predictSetting({ system: id, setting: modelled.setting }, asked, null, budgetEvents);
    const withProgress = predictionProgress();
    const simulatedRules = rules ?? (needsCore(cluster) ? null : electionRules(cluster));
    // A stated number of trials is never cut short.
    const budgetEvents = texts.has('trials') ? Infinity : patientBudget(cluster, simulatedRules);
    const prediction = withProgress(() => predictionOf(question, budgetEvents));
    const isRecommended = id === undefined && trials > 0 && !hasNodeTimeouts(settings);
    const recommendation = isRecommended
      ? withProgress(() => recommendationFor(question, budgetEvents, flags.json))
      : null;
    const files = filesOfFlags(flags);
    const onLoss = lossInWords(files, settings.loss);
    if (onLoss !== null) note(onLoss);
    const { episode } = worstOf(files);
    if (episode) noteEpisode(episode, cluster, recommendation, rules);
    const caveats =
      prediction.simulated === null
        ? {}
        : id === undefined
          ? rateCaveatsOf(cluster)
          : jitterCaveat(cluster, (varied, size) => predictionOf({ cluster: varied, ...size }).simulated);
    const improvements = recommendation
      ? withProgress(() =>
          improvementsFor(clusterQuestion(cluster, null), recommendation.recommended, {
            elections: trials,
            seed: flags.seed,
          }),
        )
      : [];
    const withheld = withheldIn(question, id, modelled?.setting.elections);
    const isAnswered = withheld.length > 0 || recommendation !== null;
    const warnings = isAnswered ? withheld : instabilityWarnings(question, rules);
    const onLoad = id === undefined && prediction.simulated && cappedLoadInWords(cluster);
    const loadCaveats = onLoad ? [`${onLoad} ${FULL_LOAD}`] : [];
    if (flags.json) for (const sentence of [...warnings, ...loadCaveats]) note(sentence);
    if (id === undefined) noteWarnings(cluster, recommendation);
    print(
      (flags.json ? predictionAsJson : predictionAsText)(
        flags.json && id === undefined ? withClients(prediction, question) : prediction,
        {
          ...question,
          settings,
          system: id,
          rules: cluster.system === undefined ? modelled?.setting.elections : undefined,
          warnings,
          typed: new Set(texts.keys()),
          files: [...files, ...filesWithRates(flags)],
          caveats,
          improvements,
          loadCaveats,
        },
        recommendation,
      ),
    );
    return 0;
  },
});

/** Validates the flags besides the cluster's settings as a simulated experiment, and describes the whole. */
function describeFlags(
  flags: Values<typeof SIMULATED_FLAGS & typeof CLUSTER_FLAGS>,
  settings: ClusterSettings,
  id: SystemId | undefined,
): ClusterDescription {
  const { places } = flags;
  const simulated = Object.fromEntries(Object.entries(flags).filter(([key]) => key in SIMULATED_FLAGS));
  const experiment = experimentOf({
    ...simulated,
    places,
    // This experiment lacks the load, which decides whether the write rate of a file applies.
    persist: flags.persist && { ...flags.persist, files: [] },
    engine: 'simulation',
    nodes: String(settings.nodes),
  });
  // Another system's own rules decide whether its write rate matters.
  reportUnpredictedFlags(id === undefined ? flags : { ...flags, writeRate: undefined }, {
    ...experiment,
    cluster: { ...experiment.cluster, checkQuorum: settings.checkQuorum },
  });
  const { persist, ...environment } = withJudged(experiment.environment, {});
  const loaded = { ...experiment, cluster: asExperimentFields(settings).cluster };
  const { stalls, writesPerSecond } = statementOf(withFileRates(loaded, flags.persist?.files ?? []));
  return describeCluster({
    ...environment,
    ...experiment.conditions,
    ...settings,
    system: measuredSystemSchema.safeParse(id).data,
    // Only the built-in nodes have an assumed write time.
    ...((flags.persist ?? id) !== undefined && { persist }),
    ...machineSettingsOf({ stalls, writesPerSecond }),
  });
}

function noteWarnings(cluster: ClusterDescription, recommendation: RangeAdvice | null): void {
  const { persist, candidateTimeout, timerNoise, timerQuantumMs } = cluster;
  const writeMs = bestCaseMs(persist);
  const waitsLonger = candidateTimeout !== null || !isNone(timerNoise) || timerQuantumMs > 0;
  const isHopeless = !waitsLonger && whyNoElection(cluster, writeMs) !== null;
  // A recommendation answers the other warnings about these settings.
  if (recommendation?.badDay && !isHopeless) return;
  for (const { level, text } of remarksOn(cluster, null, writeMs, waitsLonger))
    if (level === 'warning') note(text);
}

function recommendationFor(
  { cluster, elections, seed }: PredictQuestion,
  budgetEvents: number,
  isJson: boolean,
): RangeAdvice | null {
  const recommend = isJson ? recommendRange : adviseRange;
  try {
    return recommend(clusterQuestion(cluster, null), { elections, seed, budgetEvents });
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    note(error.message);
    return null;
  }
}

/** Adds the downtime that clients see, which `--json` reports and only the Raft core simulates. */
function withClients(prediction: Prediction, { cluster, elections, seed }: PredictQuestion): Prediction {
  const { simulated } = prediction;
  if (simulated === null || !hasClients(cluster) || simulated.summary.clients !== undefined)
    return prediction;
  const experiment = crashExperiment(cluster, { trials: elections, seed });
  try {
    const isHopeless = 2 * simulated.summary.capped > simulated.summary.trials;
    const { clients } = coreCrashes(experiment, { elections, seed }, isHopeless).summary;
    return {
      ...prediction,
      simulated: { ...simulated, summary: { ...simulated.summary, ...(clients && { clients }) } },
    };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    // Without a leader to serve the clients, the recommendation is needed all the more.
    note(error.message);
    return prediction;
  }
}
