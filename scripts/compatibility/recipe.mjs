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
const GOAL = '--nodes 3 --latency 1 --election-timeout 2000-4000 --goal-p99 1500';

const STORED = {
  crashes: words(`measure ${SIMULATED}`),
  'deaf-leader': words(`measure ${SIMULATED} --failure leader-deaf --check-quorum`),
  failures: words(`sweep ${SIMULATED} --vary failure=leader-deaf,one-hub`),
};

const SETTINGS = {
  goals: { p99DowntimeMs: 2000, spuriousPerDay: 0.5, heartbeatsPerSecond: null },
  notice: 'A message that no window has shown yet.',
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

/** @type {Recipe['callsOn']} */
function callsOn(folder) {
  const sweep = folder('failures');
  return {
    resumeFailures: {
      args: words(`sweep --resume ${sweep}`),
      without: `${sweep}/cells/cell-0001/trials.csv`,
      table: `${sweep}/cells.csv`,
      values: String.raw`\.(state|trials|failure|availability)$`,
    },
    compactFailure: {
      args: words(`report ${folder('deaf-leader')} --csv compact --out new/compact.csv`),
      table: 'new/compact.csv',
      values: String.raw`\.(failure|availability|client_downtime_ms)$`,
    },
    measureFailure: { args: words(`measure ${SIMULATED} --failure one-hub --json`), files: true },
    predictGoal: { args: words(`predict ${GOAL} --trials 200 --json`) },
    adviseGoal: { args: words(`advise ${GOAL} --json`) },
    predictStopgap: {
      args: words('predict --nodes 3 --election-timeout 300-400 --persist 5+0.1%:20000 --trials 200 --json'),
    },
  };
}

/** @type {Recipe} */
export const RECIPE = {
  stored: STORED,
  settings: SETTINGS,
  experiments: join(ROOT, 'experiments'),
  borrowed: {},
  callsOn,
};
