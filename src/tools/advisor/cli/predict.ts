import { fragileWidthOf } from '../../../lab/predict/choice/recommendRange';
import { coreCrashes } from '../../../lab/predict/failovers/coreCrashes';
import { crashExperiment } from '../../../lab/predict/failovers/crashExperiment';
import { LabError } from '../../../shared/basics/errors';
import { hasClients } from '../../../shared/cluster/load';
import type { Prediction, PredictQuestion } from '../../../shared/predict/prediction';
import { systemIdSchema } from '../../../shared/systems';
import { command, nothing } from '../../../terminal/commandLine/command';
import { choice, grouped } from '../../../terminal/commandLine/flag';
import { CELL_FLAGS } from '../../../terminal/flags/experiment';
import { withSystemDefaults } from '../../../terminal/flags/systemDefaults';
import { note, print } from '../../../terminal/io/output';
import { answerTo } from './answer';
import { adviceAsText } from './printedAdvice';
import { predictionAsText } from './printedPrediction';
import { predictionAsJson } from './predictionJson';
import { ASSUMED_FOR_SYSTEMS, QUESTION_FLAGS, typedGoal } from './questionFlags';

const { nodeTimeout } = QUESTION_FLAGS;

export const predict = command({
  takes: nothing,
  flags: withSystemDefaults(
    {
      ...QUESTION_FLAGS,
      electionTimeout: CELL_FLAGS.electionTimeout,
      nodeTimeout: {
        ...nodeTimeout,
        about: `${nodeTimeout.about}. With --system, also a single number: C=10000`,
      },
      ...grouped('Cluster', {
        system: choice(
          systemIdSchema.options,
          `Predict for this system, which need not be installed: ${systemIdSchema.options.join(', ')}`,
          '<name>',
        ),
      }),
    },
    { ...ASSUMED_FOR_SYSTEMS, load: undefined },
  ),
  examples: [
    'predict --nodes 5 --election-timeout 150-300 --latency 15',
    'predict --nodes 9 --latency 15 --jitter 3',
    'predict --places us-east+london+india --election-timeout 600-1000 --node-timeout A=300-500',
    'predict --nodes 3 --election-timeout 1000-2000 --load 500 --goal-p99 1000',
    'predict --nodes 7 --down 2 --stall 400',
    'predict --system etcd --election-timeout 500 --latency 10',
    'predict --system etcd --node-timeout C=10000',
  ],
  run({ system, ...flags }, _, __, ___, texts) {
    const answer = answerTo(flags, texts, system);
    const { asked, prediction, range } = answer;
    if (flags.json) {
      const recommendation = range && { ...range, fragileWidthMs: fragileWidthOf(range, asked.cluster) };
      print(
        predictionAsJson(
          system === undefined ? withClients(prediction, asked) : prediction,
          asked,
          recommendation,
        ),
      );
    } else
      print(
        typedGoal(texts) === undefined ? predictionAsText(prediction, asked, range) : adviceAsText(answer),
      );
    return 0;
  },
});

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
