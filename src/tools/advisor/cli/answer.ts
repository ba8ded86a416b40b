import { computePrediction } from '../../../lab/predict/computePrediction';
import { electionRules } from '../../../lab/predict/electionRules';
import { needsCore } from '../../../lab/predict/failovers/coreCrashes';
import { patientBudget } from '../../../lab/predict/failovers/sampleSize';
import { predictSetting } from '../../../lab/predict/predictSystem';
import { jitterCaveat, rateCaveatsOf } from '../../../lab/predict/rateCaveats';
import { LabError } from '../../../shared/basics/errors';
import { hasNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import { bestCaseMs, whyNoElection } from '../../../shared/cluster/noElection';
import { remarksOn } from '../../../shared/cluster/remarks';
import { isNone } from '../../../shared/delays/distribution';
import { lossInWords, worstOf } from '../../../shared/delays/linkFiles';
import type { Advice, RangeAdvice } from '../../../shared/predict/advice';
import { timeoutsOf } from '../../../shared/predict/timeouts';
import { adviceEnvironmentOf } from '../../../shared/predict/adviceEnvironment';
import { cappedLoadInWords } from '../../../shared/predict/caveatWords';
import type { ClusterDescription } from '../../../shared/predict/description';
import type { Prediction, PredictQuestion } from '../../../shared/predict/prediction';
import type { SystemId } from '../../../shared/systems';
import { leastStable } from '../../../shared/systems/elections';
import { typedName } from '../../../terminal/commandLine/words';
import { filesOfFlags, filesWithRates } from '../../../terminal/flags/settings';
import { note } from '../../../terminal/io/output';
import { predictionProgress } from '../../../terminal/io/predictionProgress';
import { rangeAnswer, withEvidence, type RangeAnswer } from '../computeAdvice';
import { noteEpisode } from './pingEpisode';
import type { Asked } from './printedPrediction';
import { goalsOf, typedGoal, type QuestionFlags, type Texts } from './questionFlags';
import { statedCluster } from './statedCluster';
import { instabilityWarnings, withheldIn } from './timeoutWarnings';

/** This file answers the question of `predict`, which is also that of `advise` without `--for`. */

const FULL_LOAD =
  'With loss or jitter, the downtime can differ. To simulate the full load, use measure --engine simulation.';

export interface Answer {
  readonly asked: Asked;
  readonly prediction: Prediction;
  /** Null for another system, for ranges per node, for the formulas alone, and if there is too much loss. */
  readonly range: RangeAnswer | null;
  /** Adds the evidence to `range`. */
  readonly advice: () => Advice | null;
}

/**
 * Prints the notes on standard error, and returns what belongs on standard output.
 *
 * @param needsRange whether a loss for which no range is recommended is an error. It is with any goal.
 * @throws LabError `bad-argument`
 */
export function answerTo(flags: QuestionFlags, texts: Texts, id?: SystemId, needsRange = false): Answer {
  const { trials, seed } = flags;
  const { cluster, settings, evidence, setting } = statedCluster(flags, texts, id);
  const goal = typedGoal(texts);
  const whyNone = whyNoRange(cluster, trials, id);
  if (goal !== undefined && whyNone !== null)
    throw new LabError('bad-argument', `${typedName(goal)} does not apply ${whyNone}.`);
  const rules = setting && leastStable(setting.elections);
  const question = { cluster, elections: trials, seed };
  const predictionOf = (asked: PredictQuestion, budgetEvents?: number): Prediction =>
    id === undefined || setting === undefined
      ? computePrediction(asked, null, budgetEvents)
      : predictSetting({ system: id, setting }, asked, null, budgetEvents);
  const withProgress = predictionProgress();
  const simulatedRules = rules ?? (needsCore(cluster) ? null : electionRules(cluster));
  // A stated number of trials is never cut short.
  const budgetEvents = texts.has('trials') ? Infinity : patientBudget(cluster, simulatedRules);
  const size = { elections: trials, seed, budgetEvents };
  const recommend = (): RangeAnswer | null => {
    const environment = adviceEnvironmentOf(cluster);
    try {
      return rangeAnswer(
        { ...goalsOf(flags), environment, evidence, current: timeoutsOf(cluster), seed },
        cluster,
        size,
      );
    } catch (error) {
      if (!(error instanceof LabError) || needsRange || goal !== undefined) throw error;
      note(error.message);
      return null;
    }
  };
  const range = whyNone === null ? withProgress(recommend) : null;
  const prediction = withProgress(() => predictionOf(question, budgetEvents));
  const files = filesOfFlags(flags);
  const onLoss = lossInWords(files, settings.loss);
  if (onLoss !== null) note(onLoss);
  const { episode } = worstOf(files);
  if (episode && range === null) noteEpisode(episode, cluster, rules);
  const caveats =
    prediction.simulated === null
      ? {}
      : id === undefined
        ? rateCaveatsOf(cluster)
        : jitterCaveat(cluster, (varied, sample) => predictionOf({ cluster: varied, ...sample }).simulated);
  const withheld = withheldIn(question, id, setting?.elections);
  const warnings = withheld.length > 0 || range !== null ? withheld : instabilityWarnings(question, rules);
  const onLoad = id === undefined && prediction.simulated && cappedLoadInWords(cluster);
  const loadCaveats = onLoad ? [`${onLoad} ${FULL_LOAD}`] : [];
  if (flags.json)
    for (const sentence of [...warnings, ...(range?.alerts ?? []), ...loadCaveats]) note(sentence);
  if (id === undefined) noteWarnings(cluster, range);
  return {
    asked: {
      ...question,
      settings,
      system: id,
      rules: cluster.system === undefined ? setting?.elections : undefined,
      warnings,
      typed: new Set(texts.keys()),
      files: [...files, ...filesWithRates(flags)],
      caveats,
      loadCaveats,
    },
    prediction,
    range,
    advice: () => range && withProgress(() => withEvidence(range, cluster, size)),
  };
}

/** Returns the flag that rules out a recommendation, with what to do instead; null if there is none. */
function whyNoRange(cluster: ClusterDescription, trials: number, id: SystemId | undefined): string | null {
  if (id !== undefined) return `with --system. For a setting that meets it, run raft-lab advise --for ${id}`;
  if (hasNodeTimeouts(cluster)) return 'with --node-timeout: only one range for all nodes is recommended';
  return trials === 0 ? 'with --trials 0, which simulates nothing' : null;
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
