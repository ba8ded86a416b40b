import { mostPerSecond } from '../cluster/load';
import type { WantedCluster } from '../cluster/wantedCluster';
import type { AdviceRequest } from './adviceRequest';
import { timeoutsOf } from './timeouts';
import { adviceEnvironmentOf } from './adviceEnvironment';
import { withSiteSources } from './adviceLinks';
import { describeCluster, withoutLoad } from './description';
import { TIMING_INPUTS } from './evidence';
import { asRequested, type Goals } from './goals';
import { resolved } from './statedEnvironment';

/** Returns the request that `advise` would make for the cluster on Live. Another system's configuration is left to add. */
export function liveRequest(live: WantedCluster, goals: Goals): AdviceRequest {
  const { system } = live;
  const { evidence } = resolved(live, { loadPerSecond: mostPerSecond(live), timing: TIMING_INPUTS });
  const cluster = describeCluster(live);
  const environment = adviceEnvironmentOf(system === undefined ? cluster : withoutLoad(cluster));
  return {
    ...asRequested(goals),
    ...withSiteSources({ environment, evidence }),
    ...(system === undefined ? { current: timeoutsOf(live) } : { system }),
    seed: 1,
  };
}
