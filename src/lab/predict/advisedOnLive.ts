import type { Experiment } from '../../shared/experiment/experiment';
import { isAdvisedOnLive, setupOf } from '../../shared/pools/setup';
import type { Timeouts } from '../../shared/predict/timeouts';
import { clusterQuestion } from '../../shared/predict/adviceInputs';
import { describeCluster } from '../../shared/predict/description';
import type { Goals } from '../../shared/predict/goals';
import { chooseRange } from './choice/recommendRange';

export interface Advised {
  readonly timeouts: Timeouts;
  /** The predicted median downtime. */
  readonly p50Ms: number | null;
}

/** Returns the range that Live recommends in place of an experiment's, which settles a tie; null if it has none. */
export function advisedOnLive(experiment: Experiment, goals?: Goals): Advised | null {
  if (!isAdvisedOnLive(experiment)) return null;
  const question = clusterQuestion(describeCluster(setupOf(experiment).settings), goals);
  const { minMs, maxMs, heartbeatMs, outlook } = chooseRange(question).recommended;
  return { timeouts: { minMs, maxMs, heartbeatMs }, p50Ms: outlook.p50DowntimeMs };
}
