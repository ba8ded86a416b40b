import { ClusterClock } from '../src/lab/basics/clusterClock';

/** The clock of a cluster that is not slowed. */
export const REAL_TIME = new ClusterClock(1);
