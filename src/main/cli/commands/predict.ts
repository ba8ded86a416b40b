import { requireEnoughNodes } from '../../../lab/trial/requireQuorum';
import { computePrediction } from '../../../lab/predict/computePrediction';
import { remarksOn } from '../../../shared/cluster/remarks';
import { command, nothing } from '../../../terminal/commandLine/command';
import { grouped, integer, withDefault } from '../../../terminal/commandLine/flag';
import { CLUSTER_FLAGS } from '../../../terminal/flags/cluster';
import { CELL_FLAGS, clusterOf, noteDefaults, seed } from '../../../terminal/flags/experiment';
import { json } from '../../../terminal/flags/output';
import { predictionAsJson, predictionAsText } from '../printed/predict';
import { note, print } from '../../../terminal/io/output';

const MOST_ELECTIONS = 100_000;

export const predict = command({
  takes: nothing,
  flags: {
    ...CLUSTER_FLAGS,
    electionTimeout: CELL_FLAGS.electionTimeout,
    system: {
      ...CELL_FLAGS.system,
      about: 'Predict for this system; it need not be installed',
    },
    ...grouped('Run', {
      trials: withDefault(
        integer({ min: 0, max: MOST_ELECTIONS }, 'Number of simulated elections (0: theory only)'),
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
  run({ trials, ...flags }) {
    const { system } = flags;
    const request = { settings: clusterOf(flags), system, elections: trials, seed: flags.seed };
    const { nodes } = request.settings;
    requireEnoughNodes('leader-crash', nodes, nodes);
    noteDefaults(flags);
    if (system === undefined) {
      for (const { level, text } of remarksOn(request.settings)) if (level === 'warning') note(text);
    }
    // No slider waits for this: all elections, however long they take.
    const prediction = computePrediction(request, null, Infinity);
    print(flags.json ? predictionAsJson(prediction, request) : predictionAsText(prediction, request));
    return 0;
  },
});
