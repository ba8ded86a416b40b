import { same } from '../../../shared/basics/same';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { WantedCluster } from '../../../shared/cluster/wantedCluster';
import { experimentSchema, type Experiment } from '../../../shared/experiment/experiment';
import { withLiveCluster } from '../../../shared/predict/liveCluster';
import { draftOf, type AxisDraft, type SweepDraft } from './draft';
import { withNeededClients, withSystem } from './draftEdits';

/** This file starts the sweep form from the cluster on Live. */

/** The range widths of a new sweep at a minimum timeout of 150 ms. They scale with the minimum. */
const WIDTHS = { atMinMs: 150, ms: [50, 100, 150, 250, 300, 350, 450, 650, 850] };

/** Returns the axes of a new sweep: range widths around the cluster's own, which is one of them. */
function widthAxes({ cluster, trialCapMs }: Experiment): AxisDraft[] {
  const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = cluster;
  const others = WIDTHS.ms
    .map((ms) => Number(((ms * minMs) / WIDTHS.atMinMs).toPrecision(2)))
    // A trial needs time for a second election.
    .filter((ms) => minMs + ms <= Math.min(MAX_TIMEOUT_MS, trialCapMs / 2));
  const widthsMs = [...new Set([Number((maxMs - minMs).toPrecision(12)), ...others])].sort((a, b) => a - b);
  return [{ key: 0, parameter: 'timeoutWidth', text: widthsMs.join(', ') }];
}

const SIMULATION = experimentSchema.parse({ engine: 'simulation' });

/** The form before its first edit. The cluster and the widths are placeholders, which `withLive` replaces. */
export const NEW_SWEEP: SweepDraft = {
  ...draftOf({ name: 'My sweep', base: SIMULATION, axes: [], stop: { trials: 5000 } }),
  axes: widthAxes(SIMULATION),
  followsLive: true,
};

/** Gives the form the live cluster. Widths that the user has not edited move with the cluster's range. */
export function withLive(draft: SweepDraft, live: WantedCluster): SweepDraft {
  const switched = withSystem(draft, live.system);
  const base = withNeededClients(withLiveCluster(switched.base, live));
  const hasFirstAxes = live.system === undefined && same(draft.axes, widthAxes(draft.base));
  return { ...switched, base, axes: hasFirstAxes ? widthAxes(base) : switched.axes };
}

/** Returns an edited form as it is stored: it follows Live only while its cluster is still the one on Live. */
export function afterEdit(draft: SweepDraft, live: WantedCluster): SweepDraft {
  const followsLive = draft.followsLive === true && same(withLive(draft, live).base, draft.base);
  return { ...draft, followsLive };
}
