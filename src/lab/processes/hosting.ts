import type { Hosting } from '../../shared/cluster/control/hosted';
import type { Experiment } from '../../shared/experiment/experiment';
import { absorbableMs, stretchOf } from '../../shared/experiment/stretching';
import { mostPerSecond } from '../../shared/cluster/load';

/** Maximum lag of a hosted node's clock behind the cluster's, real ms. Clients and fault schedules do not lag. */
const MOST_ABSORBED_MS = 20;
/** Upper bound on a host process's timer slack, ms. More slack saves little CPU time. */
const MOST_SLACK_MS = 5;
/** Timer slack below this value saves no CPU time and is rounded down to zero, ms. */
const LEAST_SLACK_MS = 0.5;
/** Fraction of a node's tolerated lateness that timer slack may use. The rest is reserved for CPU contention. */
const SLACK_SHARE = 0.3;

/** Time for which a host batches its nodes' reports, ms. Longer batching lengthens trials by more than it saves. */
const BATCH_MS = 50;

/** Returns timing tolerances for shared host processes that satisfy the strictest of the experiments. */
export function hostingFor(experiments: readonly Experiment[]): Hosting {
  const absorbedMs = Math.min(
    MOST_ABSORBED_MS,
    ...experiments.map((one) => stretchOf(one).realMs(absorbableMs(one))),
  );
  const slackMs = Math.min(MOST_SLACK_MS, SLACK_SHARE * absorbedMs);
  return {
    absorbedMs,
    slackMs: slackMs < LEAST_SLACK_MS ? 0 : slackMs,
    batchMs: experiments.some(awaitsReports) ? 0 : BATCH_MS,
  };
}

/** Returns true if node reports must not be batched, because closed-loop clients or a fault schedule await them. */
function awaitsReports({ cluster, conditions }: Experiment): boolean {
  return mostPerSecond(cluster) === Infinity || conditions.timeline.length > 0;
}
