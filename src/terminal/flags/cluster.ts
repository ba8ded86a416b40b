import { JITTER_FLAG } from './jitter';
import { NODE_TIMEOUT_FLAG } from './nodeTimeout';
import { PLACES_FLAG } from './places';
import { settingFlags } from './settings';

export const CLUSTER_FLAGS = {
  ...settingFlags(({ path }) => path.startsWith('cluster.')),
  places: PLACES_FLAG,
  jitter: JITTER_FLAG,
  nodeTimeout: NODE_TIMEOUT_FLAG,
};
