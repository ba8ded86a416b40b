import type { Flags } from '../commandLine/flag';
import { PLACES_FLAG } from './places';
import { settingDelay, settingFlag, settingSwitch } from './settings';

/** What describes a cluster. */
export const CLUSTER_FLAGS = {
  nodes: settingFlag('nodes', '<n>'),
  electionTimeout: settingFlag('electionTimeout', '<min-max>'),
  heartbeat: settingFlag('heartbeat', '<ms>'),
  latency: settingDelay('latency'),
  places: PLACES_FLAG,
  loss: settingFlag('loss', '<p>'),
  preVote: settingSwitch('preVote'),
  checkQuorum: settingSwitch('checkQuorum'),
  load: settingFlag('load', '<n>'),
  arrivals: settingFlag('arrivals', '<kind>'),
  clients: settingFlag('clients', '<n>'),
  valueSize: settingFlag('valueSize', '<bytes>'),
  reads: settingFlag('reads', '<p>'),
  leaseReads: settingSwitch('leaseReads'),
  keySkew: settingFlag('keySkew', '<s>'),
  durability: settingFlag('durability', '<kind>'),
} satisfies Flags;
