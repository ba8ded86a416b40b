import { PLACES_FLAG } from './places';
import { settingFlags } from './settings';

/** The flags that configure a cluster. */
export const CLUSTER_FLAGS = {
  ...settingFlags(({ path }) => path.startsWith('cluster.')),
  places: PLACES_FLAG,
};
