import { requireEnoughNodes } from '../../../lab/trial/requireQuorum';
import { computePrediction } from '../../../lab/predict/computePrediction';
import { expectedSpurious } from '../../../lab/predict/expectedSpurious';
import { predictSetting } from '../../../lab/predict/predictSystem';
import { measuredSystemSchema } from '../../../shared/cluster/wantedCluster';
import { systemIdSchema } from '../../../shared/systems';
import { modelledCluster } from '../../../terminal/flags/modelledSystem';
import { remarksOn } from '../../../shared/cluster/remarks';
import { command, nothing } from '../../../terminal/commandLine/command';
import { choice, grouped, integer, withDefault } from '../../../terminal/commandLine/flag';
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
    ...grouped('Cluster', {
      system: choice(
        systemIdSchema.options,
        `Predict for this system, which need not be installed: ${systemIdSchema.options.join(', ')}`,
        '<name>',
      ),
    }),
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
  run({ trials, system: id, ...flags }, _, __, typed) {
    const system = measuredSystemSchema.safeParse(id).data;
    const modelled = id === undefined || system !== undefined ? null : modelledCluster(id, flags, typed);
    const settings = modelled?.settings ?? clusterOf({ ...flags, system });
    const request = { settings, system, elections: trials, seed: flags.seed };
    requireEnoughNodes('leader-crash', settings.nodes, settings.nodes);
    noteDefaults({ ...flags, system });
    if (id === undefined) {
      for (const { level, text } of remarksOn(settings)) if (level === 'warning') note(text);
    }
    // No slider waits for the result, so all elections are simulated however long they take.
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
    print((flags.json ? predictionAsJson : predictionAsText)(prediction, { ...request, system: id }));
    return 0;
  },
});
