import { same } from '../basics/same';
import { mostPerSecond } from '../cluster/load';
import { ASSUMED_STALLS } from '../cluster/machineSettings';
import type { WantedCluster } from '../cluster/wantedCluster';
import { timeoutsOf, type AdviceRequest } from './advice';
import { adviceEnvironmentOf } from './adviceEnvironment';
import { ASSUMED_CONDITIONS, resolveInputs } from './adviceInputs';
import { withSiteSources } from './adviceLinks';
import { describeCluster, withoutLoad } from './description';
import { TIMING_INPUTS } from './evidence';
import { asRequested, type Goals } from './goals';

/** Returns the request that `advise` would make for the cluster on Live. Another system's configuration is left to add. */
export function liveRequest(live: WantedCluster, goals: Goals): AdviceRequest {
  const { system, latency, loss, persist, stalls } = live;
  const { perDay, duration } = stalls ?? ASSUMED_STALLS;
  const { evidence } = resolveInputs(
    {
      latency: { delay: latency },
      loss,
      hasNodeCount: true,
      persist: persist ? { delay: persist } : undefined,
      stall: same(duration, ASSUMED_STALLS.duration) ? undefined : { delay: duration },
      stallsPerDay: perDay === ASSUMED_STALLS.perDay ? undefined : perDay,
      writesPerSecond: live.writesPerSecond ?? undefined,
      loadPerSecond: mostPerSecond(live),
      timing: TIMING_INPUTS,
    },
    ASSUMED_CONDITIONS,
  );
  const cluster = describeCluster(live);
  const environment = adviceEnvironmentOf(system === undefined ? cluster : withoutLoad(cluster));
  return {
    ...asRequested(goals),
    ...withSiteSources({ environment, evidence }),
    ...(system === undefined ? { current: timeoutsOf(live) } : { system }),
    seed: 1,
  };
}
