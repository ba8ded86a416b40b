import { same } from '../../../shared/basics/same';
import { ASSUMED_STALLS, type MachineSettings, type Stalls } from '../../../shared/cluster/machineSettings';
import { FIRST_SETTINGS } from '../../../shared/cluster/settings';
import { withTraits } from '../../../shared/cluster/traits';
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
  withFile,
  withoutEntered,
  writeFields,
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

/** Copies the disk, the write rate and the stalls to the form, as far as they are stated on Live. */
export function withLiveMachines(form: EnvironmentForm, live: MachineSettings): EnvironmentForm {
  const { persist, stalls, writesPerSecond = null } = live;
  let copied = form;
  if (persist)
    copied = withEntered({ ...withFile(copied, 'write', null), ...writeFields(persist) }, 'persist');
  if (writesPerSecond !== null) copied = withEntered({ ...copied, writesPerSecond }, 'writeRate');
  return stalls ? withStalls(copied, stalls) : copied;
}

function withStalls(form: EnvironmentForm, { perDay, duration }: Stalls): EnvironmentForm {
  const length =
    duration.kind === 'exponential'
      ? { stallMs: duration.meanMs, copiedStall: undefined }
      : { copiedStall: duration };
  return withEntered(
    withoutEntered(
      { ...withFile(form, 'stall', null), ...length, stallsPerDay: perDay },
      'stalls',
      'stallRate',
    ),
    ...(same(duration, ASSUMED_STALLS.duration) ? [] : (['stalls'] as const)),
    ...(perDay === ASSUMED_STALLS.perDay ? [] : (['stallRate'] as const)),
  );
}

/** Copies every setting that Live's prediction depends on to the form. Stalls that Live only assumes are not copied. */
export function withLiveSettings(form: EnvironmentForm, live: WantedCluster): EnvironmentForm {
  const { environment, current } = advisedCluster(live);
  const { persist, preVote, checkQuorum, leasesOnly, clientLoadPerSecond, writesPerSecond } = environment;
  const networked = withEntered(withFile(withLiveNetwork(form, live), 'write', null), ...TIMING_INPUTS);
  const unstated = {
    ...withTraits(withoutEntered(networked, 'persist', 'writeRate'), environment),
    ...writeFields(persist),
    preVote,
    checkQuorum,
    leasesOnly,
    clientLoadPerSecond,
    writesPerSecond: undefined,
    current,
  };
  // A load beyond the simulated one becomes a write rate.
  return withLiveMachines(unstated, { ...live, writesPerSecond: live.writesPerSecond ?? writesPerSecond });
}

/**
 * Returns the form for another system with what the user changed on Live. Live's own defaults are chosen to show split
 * votes, and say nothing about a deployment. Nor do the Advisor's assumptions, which "Try it live" puts there.
 */
export function changedOnLive(live: WantedCluster): EnvironmentForm {
  const assumed = inputsOf(FIRST_ENVIRONMENT).environment;
  const unassumed = differingParts(live, assumed);
  const changed = differingParts(live, FIRST_SETTINGS).filter((part) => unassumed.includes(part));
  const persist = same(live.persist, assumed.persist) ? null : live.persist;
  return withLiveMachines(withLiveNetwork(FIRST_ENVIRONMENT, live, changed), { ...live, persist });
}
