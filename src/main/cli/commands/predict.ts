import { requireEnoughNodes } from '../../../lab/trial/requireQuorum';
import { computePrediction } from '../../../lab/predict/computePrediction';
import { expectedSpurious } from '../../../lab/predict/expectedSpurious';
import { predictSetting } from '../../../lab/predict/predictSystem';
import { recommendRange } from '../../../lab/predict/recommendRange';
import { LabError } from '../../../shared/basics/errors';
import { ASSUMED_WRITE, assumedWrite } from '../../../shared/experiment/chargedWrites';
import { clusterQuestion } from '../../../shared/predict/adviceInputs';
import type { Recommendation } from '../../../shared/predict/advice';
import type { SimulatedSettings } from '../../../shared/predict/prediction';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { typedName } from '../../../terminal/commandLine/words';
import { measuredSystemSchema } from '../../../shared/cluster/wantedCluster';
import { systemIdSchema } from '../../../shared/systems';
import { modelledCluster } from '../../../terminal/flags/modelledSystem';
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
import { CELL_FLAGS, clusterOf, experimentOf, noteDefaults, seed } from '../../../terminal/flags/experiment';
import { json } from '../../../terminal/flags/output';
import { predictionAsJson, predictionAsText } from '../printed/predict';
import { note, print } from '../../../terminal/io/output';

const MOST_ELECTIONS = 100_000;

const { timerNoise, candidateTimeout, leader } = CELL_FLAGS;
const persist = describeDefault(`${ASSUMED_WRITE.ms} with durability fsync, else 0`, CELL_FLAGS.persist);
const SIMULATED_FLAGS = { persist, timerNoise, ...grouped('Cluster', { candidateTimeout, leader }) };

export const predict = command({
  takes: nothing,
  flags: {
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
        20_000,
      ),
      seed: withDefault(seed, 1),
    }),
    ...grouped('Output', {
      json,
    }),
  },
  examples: [
    'predict --nodes 5 --election-timeout 150-300 --latency 15',
    'predict --system etcd --election-timeout 500 --latency 10',
  ],
  run({ trials, system: id, ...flags }, _, __, typed) {
    const unmodelled = id && typed.find((key) => key in SIMULATED_FLAGS);
    if (unmodelled !== undefined) {
      const instead = unmodelled === 'persist' ? ` Use raft-lab advise --for ${id} --persist instead.` : '';
      throw new LabError(
        'bad-argument',
        `${typedName(unmodelled)} applies only to the built-in nodes, not with --system.${instead}`,
      );
    }
    const system = measuredSystemSchema.safeParse(id).data;
    const modelled = id === undefined || system !== undefined ? null : modelledCluster(id, flags, typed);
    const settings = modelled?.settings ?? clusterOf({ ...flags, system });
    requireEnoughNodes('leader-crash', settings.nodes, settings.nodes);
    const given = id === undefined ? simulatedSettings(flags, settings) : {};
    const request = { settings, system, elections: trials, seed: flags.seed, ...given };
    noteDefaults({ ...flags, system });
    if (id === undefined) {
      for (const { level, text } of remarksOn(settings)) if (level === 'warning') note(text);
    }
    // The CLI sets no time budget, so a slow simulation is not cut short.
    const prediction =
      id === undefined || modelled === null
        ? computePrediction(request, null, Infinity)
        : predictSetting(
            {
              system: id,
              setting: modelled.setting,
              spurious: expectedSpurious(settings, null, modelled.setting.elections),
            },
            request,
            null,
            Infinity,
          );
    const recommendation = id === undefined && trials > 0 ? recommendationFor(settings, given) : null;
    print(
      (flags.json ? predictionAsJson : predictionAsText)(
        prediction,
        { ...request, system: id },
        recommendation,
      ),
    );
    return 0;
  },
});

/** Validates the flags as a simulated experiment and returns their settings. `persist` defaults as in fast mode. */
function simulatedSettings(
  flags: Values<typeof SIMULATED_FLAGS & typeof CLUSTER_FLAGS>,
  settings: ClusterSettings,
): SimulatedSettings {
  const assumed = assumedWrite(settings);
  const { nodes, places, persist, timerNoise, candidateTimeout, leader } = flags;
  const { environment, conditions } = experimentOf({
    engine: 'simulation',
    nodes,
    places,
    persist,
    timerNoise,
    candidateTimeout,
    leader,
  });
  return {
    ...(persist === undefined ? assumed && { persist: assumed } : { persist: environment.persist }),
    ...(timerNoise !== undefined && { timerNoise: environment.timerNoise }),
    ...(conditions.candidateTimeout && { candidateTimeout: conditions.candidateTimeout }),
    ...(conditions.leader !== undefined && { leader: conditions.leader }),
  };
}

function recommendationFor(
  settings: ClusterSettings,
  { persist, ...others }: SimulatedSettings,
): Recommendation | null {
  const question = clusterQuestion(settings, null, persist);
  try {
    return recommendRange({ ...question, environment: { ...question.environment, ...others } });
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    note(error.message);
    return null;
  }
}
