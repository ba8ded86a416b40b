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

const STORED = {
  disk: words(`measure ${SIMULATED} --persist lognormal:5:0.7`),
  'relative-heartbeat': words(`sweep ${SIMULATED} --heartbeat 20% --vary election-timeout=150-300,300-600`),
};

const WRITE = { kind: 'uniform', minMs: 2, maxMs: 8 };
const STALL = { kind: 'fixed', ms: 200 };

const CLUSTER = {
  nodes: 3,
  electionTimeoutMinMs: 400,
  electionTimeoutMaxMs: 800,
  heartbeatMs: 75,
  preVote: false,
  checkQuorum: false,
  latency: { kind: 'fixed', ms: 1 },
  loss: 0,
  durability: 'fsync',
  clientLoadPerSecond: 2,
  persist: WRITE,
  stalls: { perDay: 12, duration: STALL },
  writesPerSecond: 50,
};

const SETTINGS = {
  cluster: CLUSTER,
  lastLed: { ...CLUSTER, electionTimeoutMinMs: 300, electionTimeoutMaxMs: 600 },
  presets: [{ name: 'Own disk', cluster: CLUSTER }],
  waitingEdits: { nodes: 5, persist: WRITE },
  advisor: {
    system: 'etcd',
    observed: { etcd: 12 },
    observedForMs: { etcd: 7_200_000 },
    goal: { p99DowntimeMs: 9000, spuriousPerDay: 1, splitVotes: 0.01, heartbeatsPerSecond: null },
    form: {
      nodes: 3,
      places: null,
      roundTripMs: 1.5,
      roundTripP99Ms: 5,
      persistMs: 5,
      persistP99Ms: 8,
      copiedPersist: WRITE,
      lossPercent: 0,
      stallsPerDay: 12,
      stallMs: 200,
      copiedStall: STALL,
      preVote: true,
      checkQuorum: true,
      clientLoadPerSecond: 10,
      assumesLoad: true,
    },
    presentKeys: {},
  },
};

const RELEASED_RUN = 'released/format-11/runs/2027-01-03T19-03-37Z-crash';

const BORROWED = {
  'inputs/original': RELEASED_RUN,
  'inputs/copy': RELEASED_RUN,
  'inputs/long.go': 'advise/configuration/hashicorp-raft/long.go',
};

/** @type {Recipe['callsOn']} */
function callsOn(folder) {
  const sweep = folder('relative-heartbeat');
  const change = String.raw`^improvements\.0\.change\.kind$`;
  return {
    resumeRelative: {
      args: words(`sweep --resume ${sweep} --heartbeat 20%`),
      without: `${sweep}/cells/cell-0001/trials.csv`,
      table: `${sweep}/cells.csv`,
      values: String.raw`\.(state|trials|heartbeat_ms)$`,
    },
    predictPreVote: {
      args: words('predict --nodes 3 --latency 0.3 --persist lognormal:5:0.7 --trials 500 --json'),
      values: change,
    },
    predictVoter: { args: words('predict --places a+b+c+d@30 --trials 500 --json'), values: change },
    predictDisk: {
      args: words('predict --nodes 3 --latency 0.3 --persist 60 --pre-vote --trials 200 --json'),
      values: change,
    },
    predictSystemDisk: { args: words('predict --system etcd --nodes 3 --persist 5 --trials 100 --json') },
    adviseVoter: { args: words('advise --nodes 4 --latency 15 --json'), values: change },
    adviseBound: { args: words('advise --for etcd --nodes 3 --stall 2000 --elections-per-day 1 --json') },
    adviseLong: { args: words('advise --for hashicorp-raft --nodes 3 --present inputs/long.go --json') },
    compareCopy: { args: words('compare inputs/original inputs/copy --json') },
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
