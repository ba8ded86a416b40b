import { join } from 'node:path';
import { ROOT } from '../lib/project.mjs';

/**
 * This file lists what the next release adds to the released sets, which all stay in the check. Once a set is recorded,
 * replace these entries instead of adding to them. New flags, words of the help and names in the schema need no entry.
 */

/**
 * @typedef {import('./sets.mjs').Call} Call
 *
 * @typedef {object} Recipe
 * @property {Record<string, string[]>} stored the commands that write the runs and sweeps, by the name of the result.
 *   The tests of released formats need a run of leader crashes and a sweep in every set.
 * @property {Record<string, unknown>} settings the sections of `settings.json` that are new or have new keys
 * @property {string} experiments a folder of experiment files
 * @property {Record<string, string>} borrowed inputs of the calls: the path in the set, and the path in test/fixtures
 * @property {(folder: (name: string) => string) => Record<string, Call>} callsOn `folder` gives the path of a stored
 *   result in the set
 */

/** @param {string} line */
const words = (line) => line.split(' ');

const SIMULATED = '--engine simulation --concurrency 1 --seed 1 --latency 15 --trials 5';
const TRAITS = '--transport tcp --blocking-writes';
const STALLS = '--stall 200 --stalls-per-day 12 --write-rate 50';

const STORED = {
  traits: words(`measure ${SIMULATED} ${TRAITS} ${STALLS} --persist 5`),
  'assumed-write': words('measure --fast --nodes 3 --latency 15 --seed 1 --trials 5'),
  transports: words(`sweep ${SIMULATED} --loss 1% --vary transport=udp,tcp`),
};

const CLUSTER = {
  nodes: 3,
  electionTimeoutMinMs: 400,
  electionTimeoutMaxMs: 800,
  heartbeatMs: 75,
  preVote: false,
  checkQuorum: false,
  transport: 'tcp',
  blockingWrites: false,
  latency: { kind: 'fixed', ms: 1 },
  loss: 0,
  durability: 'fsync',
  clientLoadPerSecond: 2,
};

const SETTINGS = {
  cluster: CLUSTER,
  waitingEdits: { nodes: 5, blockingWrites: true },
  goals: { p99DowntimeMs: 2000, spuriousPerDay: 0.5, heartbeatsPerSecond: null },
  notice: null,
  advisor: {
    system: 'etcd',
    goal: { p99DowntimeMs: 9000, spuriousPerDay: 1, splitVotes: 0.01, heartbeatsPerSecond: null },
    statedGoals: [],
    observed: {},
    observedForMs: {},
    pausesMs: { etcd: 2500 },
    loggedPauses: { etcd: { stalls: 2, elections: 1, isSync: true } },
    environment: { nodes: 3, persist: { kind: 'fixed', ms: 5 }, writesPerSecond: 50 },
    presentKeys: {},
  },
};

const BORROWED = {
  'inputs/ioping.txt': 'advise/disk/ioping-writes.txt',
  'inputs/members.metrics': 'advise/disk/members.metrics',
};

/** @type {Recipe['callsOn']} */
function callsOn(folder) {
  const sweep = folder('transports');
  return {
    resumeTransports: {
      args: words(`sweep --resume ${sweep}`),
      without: `${sweep}/cells/cell-0001/trials.csv`,
      table: `${sweep}/cells.csv`,
      values: String.raw`\.(state|trials|transport)$`,
    },
    compactSettings: {
      args: words(`report ${folder('traits')} --csv compact --out new/compact.csv`),
      table: 'new/compact.csv',
      values: String.raw`\.(transport|blocking_writes|stall|stalls_per_day|writes_per_second)$`,
    },
    measureStalls: { args: words(`measure ${SIMULATED} ${TRAITS} ${STALLS} --json`), files: true },
    predictUnstated: { args: words('predict --nodes 3 --latency 15 --loss 1% --trials 200 --json') },
    predictTraits: { args: words(`predict --nodes 3 --latency 15 ${TRAITS} ${STALLS} --trials 200 --json`) },
    adviseIoping: { args: words('advise --for etcd --nodes 3 --persist empirical:inputs/ioping.txt --json') },
    adviseMember: {
      args: words('advise --for etcd --nodes 3 --persist empirical:inputs/members.metrics#1 --json'),
    },
  };
}

/** @type {Recipe} */
export const RECIPE = {
  stored: STORED,
  settings: SETTINGS,
  experiments: join(ROOT, 'experiments'),
  borrowed: BORROWED,
  callsOn,
};
