import { PLACES_FLAG } from './places';
import { settingFlags } from './settings';

/** What describes a cluster. */
export const CLUSTER_FLAGS = {
  ...settingFlags(({ path }) => path.startsWith('cluster.')),
  places: PLACES_FLAG,
};
