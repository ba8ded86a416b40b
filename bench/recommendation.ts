import { coreCrashes } from '../src/lab/predict/failovers/coreCrashes';
import { crashExperiment } from '../src/lab/predict/failovers/crashExperiment';
import { recommendRange } from '../src/lab/predict/choice/recommendRange';
import { DEFAULT_SETTINGS } from '../src/shared/cluster/settings';
import { clusterQuestion } from '../src/shared/predict/adviceInputs';
import { describeCluster } from '../src/shared/predict/description';
import { atMost, told, type Figure } from './figure';

const LIMIT_S = 2;
const SAMPLE = { elections: 20_000, seed: 1, budgetEvents: Infinity };
const CLUSTERS = [
  { nodes: 5, ms: 15, loss: 0, preVote: false },
  { nodes: 3, ms: 0, loss: 0, preVote: false },
  { nodes: 9, ms: 150, loss: 0.05, preVote: true },
  { nodes: 25, ms: 15, loss: 0, preVote: false },
];

function secondsFor(work: () => unknown): number {
  const startedMs = performance.now();
  work();
  return (performance.now() - startedMs) / 1000;
}

/** The time to recommend a range in a new environment, beside that of simulating a single range on the Raft core. */
export function recommendation(): Promise<Figure[]> {
  const figures = CLUSTERS.flatMap(({ ms, ...cluster }) => {
    const settings = { ...DEFAULT_SETTINGS, ...cluster, latency: { kind: 'fixed', ms } } as const;
    const question = clusterQuestion(describeCluster(settings), null);
    const seconds = secondsFor(() => recommendRange(question));
    const experiment = crashExperiment(question.cluster, { trials: SAMPLE.elections, seed: 1 });
    const ratio = seconds / secondsFor(() => coreCrashes(experiment, SAMPLE));
    return [
      atMost(`range for ${cluster.nodes} nodes at ${ms} ms, loss ${cluster.loss}`, seconds, LIMIT_S, 's'),
      told('the same ÷ 20,000 elections on the Raft core', ratio.toFixed(2)),
    ];
  });
  return Promise.resolve(figures);
}
