import { predictedSplitShare, type RunAgreement } from '../../../shared/predict/agreement';
import { DEFAULT_CONDITIONS } from '../../../shared/experiment/conditions';
import { ownAmong, type OwnConditions } from '../../../shared/experiment/ownConditions';
import type { Prediction } from '../../../shared/predict/prediction';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import { unpredicted } from '../../../shared/predict/unpredicted';
import { same } from '../../basics/same';
import { sameSettings } from '../cluster/draft';
import type { Measurement } from './measurement';

/** What lies under a measurement in the charts. */
export interface Predicted {
  /** Ascending, ms. */
  readonly downtimesMs: readonly number[];
  /** 0 to 1; null when it is not known. */
  readonly splitShare: number | null;
  /** What to call it in a chart's key. */
  readonly name: string;
}

export const NOTHING_PREDICTED: Predicted = { downtimesMs: [], splitShare: null, name: '' };

/** What a prediction may be for now. */
export interface InHand {
  readonly settings: ClusterSettings;
  /** Whose members they are for; absent: the lab's own nodes. */
  readonly system?: MeasuredSystem | undefined;
  /** Conditions of single nodes and links; null without a cluster. */
  readonly own: OwnConditions | null;
}

/** Was the run measured with the chosen settings and conditions? Without a cluster only settings count. */
export function isAsMeasured(
  { experiment }: Pick<Measurement, 'experiment'>,
  { settings, system, own }: InHand,
): boolean {
  const { cluster, conditions } = experiment;
  return (
    experiment.system === system &&
    sameSettings(cluster, settings) &&
    (own === null || same(ownAmong(conditions), own))
  );
}

/**
 * The prediction to draw. If the run was measured with the chosen settings, it is the run's own; otherwise it is for
 * the chosen settings, and its name says so. None if a prediction would ignore some of the conditions.
 *
 * @param agreement of the measured run, once it has been compared
 */
export function predictedFor(
  run: Measurement | null,
  agreement: RunAgreement | null,
  inHand: InHand & { readonly prediction: Prediction | null },
): Predicted {
  const { settings, own, prediction } = inHand;
  const asMeasured = run === null || run.done === 0 || isAsMeasured(run, inHand);
  if (asMeasured && agreement !== null) {
    const { downtimesMs, splitVoteRate } = agreement.predicted;
    return { downtimesMs, splitShare: splitVoteRate, name: 'predicted' };
  }
  if (own !== null && unpredicted({ ...DEFAULT_CONDITIONS, ...own }, settings.nodes).length > 0) {
    return NOTHING_PREDICTED;
  }
  return {
    downtimesMs: prediction?.simulated?.downtimesMs ?? [],
    splitShare: predictedSplitShare(prediction),
    name: asMeasured
      ? 'predicted'
      : sameSettings(run.experiment.cluster, settings)
        ? 'predicted, as it is now'
        : 'predicted, new settings',
  };
}
