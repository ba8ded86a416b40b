import { PLACES_FLAG } from './places';
import { settingFlags } from './settings';

export const CLUSTER_FLAGS = {
  ...settingFlags(({ path }) => path.startsWith('cluster.')),
  places: PLACES_FLAG,
};
