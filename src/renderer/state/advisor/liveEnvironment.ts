import { FIRST_SETTINGS } from '../../../shared/cluster/settings';
import type { WantedCluster } from '../../../shared/cluster/wantedCluster';
import { medianOf, p99Of } from '../../../shared/delays/delayTail';
import { TIMING_INPUTS } from '../../../shared/predict/evidence';
import {
  advisedCluster,
  differingParts,
  NETWORK_PARTS,
  type NetworkPart,
} from '../../../shared/predict/liveCluster';
import {
  FIRST_ENVIRONMENT,
  inputsOf,
  withEntered,
  withoutEntered,
  type EnvironmentForm,
} from './environment';

/** This file fills the Advisor's form from the settings on Live. No timing of this computer takes part. */

/** Copies parts of the live cluster's nodes and network to the form, in place of any ping files. */
export function withLiveNetwork(
  form: EnvironmentForm,
  live: WantedCluster,
  parts: readonly NetworkPart[] = NETWORK_PARTS,
): EnvironmentForm {
  const { nodes, latency, places = null, loss } = advisedCluster(live).environment;
  const links: Partial<EnvironmentForm> = {
    places,
    copiedLatency: latency,
    roundTripMs: 2 * medianOf(latency),
    roundTripP99Ms: 2 * p99Of(latency),
    assumesTail: false,
    files: { ...form.files, latency: null },
    pairFiles: [],
  };
  return withEntered(
    {
      ...form,
      ...(parts.includes('nodes') && { nodes }),
      ...(parts.includes('links') && links),
      ...(parts.includes('loss') && { lossPercent: Number((100 * loss).toPrecision(12)) }),
    },
    ...parts.map((part) => (part === 'links' ? 'latency' : part)),
  );
}

/** Copies every setting that Live's prediction depends on to the form. Live has no setting for stalls. */
export function withLiveSettings(form: EnvironmentForm, live: WantedCluster): EnvironmentForm {
  const { environment, current } = advisedCluster(live);
  const { persist, preVote, checkQuorum, leasesOnly, clientLoadPerSecond, writesPerSecond } = environment;
  const networked = withLiveNetwork(form, live);
  const rated = (writesPerSecond === undefined ? withoutEntered : withEntered)(networked, 'writeRate');
  return {
    ...withoutEntered(withEntered(rated, ...TIMING_INPUTS), 'persist'),
    persistMs: medianOf(persist),
    persistP99Ms: p99Of(persist),
    files: { ...networked.files, write: null },
    preVote,
    checkQuorum,
    leasesOnly,
    clientLoadPerSecond,
    writesPerSecond,
    current,
  };
}

/**
 * Returns the form for another system with what the user changed on Live. Live's own defaults are chosen to show split
 * votes, and say nothing about a deployment. Nor do the Advisor's assumptions, which "Try it live" puts there.
 */
export function changedOnLive(live: WantedCluster): EnvironmentForm {
  const unassumed = differingParts(live, inputsOf(FIRST_ENVIRONMENT).environment);
  const changed = differingParts(live, FIRST_SETTINGS).filter((part) => unassumed.includes(part));
  return withLiveNetwork(FIRST_ENVIRONMENT, live, changed);
}
