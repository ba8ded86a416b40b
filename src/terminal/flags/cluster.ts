import { grouped, type Flags } from '../commandLine/flag';
import { PLACES_FLAG } from './places';
import { settingDelay, settingFlag, settingSwitch } from './settings';

/** What describes a cluster. */
export const CLUSTER_FLAGS = {
  ...grouped('Cluster', {
    nodes: settingFlag('nodes', '<n>'),
    electionTimeout: settingFlag('electionTimeout', '<min-max>'),
    heartbeat: settingFlag('heartbeat', '<ms>'),
    preVote: settingSwitch('preVote'),
    checkQuorum: settingSwitch('checkQuorum'),
  }),
  ...grouped('Network', {
    latency: settingDelay('latency'),
    places: PLACES_FLAG,
    loss: settingFlag('loss', '<p>'),
  }),
  ...grouped('Load', {
    load: settingFlag('load', '<n>'),
    arrivals: settingFlag('arrivals', '<kind>'),
    clients: settingFlag('clients', '<n>'),
    valueSize: settingFlag('valueSize', '<bytes>'),
    reads: settingFlag('reads', '<p>'),
    leaseReads: settingSwitch('leaseReads'),
    keySkew: settingFlag('keySkew', '<s>'),
  }),
  ...grouped('Disk and timing', {
    durability: settingFlag('durability', '<kind>'),
  }),
} satisfies Flags;
