import { delayWithFile } from './delay';
import { JITTER_FLAG } from './jitter';
import { NODE_TIMEOUT_FLAG } from './nodeTimeout';
import { PLACES_FLAG } from './places';
import { settingFlags } from './settings';

const TYPED = settingFlags(({ path }) => path.startsWith('cluster.'));

export const CLUSTER_FLAGS = {
  ...TYPED,
  latency: { ...TYPED.latency, ...delayWithFile('latency', TYPED.latency.about) },
  places: PLACES_FLAG,
  jitter: JITTER_FLAG,
  nodeTimeout: NODE_TIMEOUT_FLAG,
};
