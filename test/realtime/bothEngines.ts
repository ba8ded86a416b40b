import { basename } from 'node:path';
import { runOnNewClusters } from '../../src/lab/processes/runOnNewClusters';
import { loadTrials } from '../../src/lab/runs/library';
import { serverIds } from '../../src/shared/basics/ids';
import { DEFAULT_SETTINGS, MAX_TIMEOUT_MS } from '../../src/shared/cluster/settings';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import type { FaultAction, FaultSchedule } from '../../src/shared/experiment/faultSchedule';
import type { TrialRecord } from '../../src/shared/results/trialRecord';
import { folderForTest } from '../folders';
import { trialsOf } from '../lab/simulation/experiments';
import { spawner } from '../processes/support';

/** Runs one fault schedule as trials on both engines, and compares outcomes, not times. */

/** Between a membership change and the next fault, ms. */
export const CHANGE_MS = 1000;
/** After the last fault, ms: longer than all outages before it together. */
const TAIL_MS = 4000;
export const SLOW_DISK_MS = 500;
export const NEVER = { minMs: MAX_TIMEOUT_MS, maxMs: MAX_TIMEOUT_MS };

export interface Given {
  readonly nodes: number;
  readonly timeline: FaultSchedule;
  readonly conditions?: object;
  readonly trials?: number;
}

/** The outcome of a trial, without anything that depends on which node is quicker. */
function outcomeOf(trial: TrialRecord) {
  const { skippedFaults, clientDowntimeMs, downtimeMs, newLeader, alive, commitP50Ms } = trial;
  return {
    alive,
    skipped: skippedFaults?.split(' ').sort() ?? [],
    endsServing: clientDowntimeMs! < TAIL_MS - 200,
    endsLed: newLeader !== null,
    wasAlwaysLed: downtimeMs === 0,
    commitsSlowly: (commitP50Ms ?? 0) >= SLOW_DISK_MS,
  };
}

export async function onBothEngines({ nodes, timeline, conditions, trials = 1 }: Given) {
  const given = {
    kind: 'workload',
    observeMs: Math.max(...timeline.map(({ atMs }) => atMs)) + TAIL_MS,
    trials,
    concurrency: 1,
    cluster: { ...DEFAULT_SETTINGS, nodes, durability: 'os', heartbeatMs: 30, clientLoadPerSecond: 20 },
    conditions: {
      leader: 1,
      nodeTimeouts: serverIds(nodes)
        .slice(1)
        .map((node) => ({ node, range: NEVER })),
      timeline,
      ...conditions,
    },
  };
  const folder = folderForTest();
  const { runFolder } = await runOnNewClusters({
    experiment: experimentSchema.parse(given),
    spawner,
    runsFolder: folder,
    version: '0.0.0',
    signal: new AbortController().signal,
    onProgress: () => undefined,
  });
  return {
    real: (await loadTrials(folder, basename(runFolder!))).map(outcomeOf),
    simulated: trialsOf(experimentSchema.parse({ ...given, engine: 'simulation' })).map(outcomeOf),
  };
}

export const at = (atMs: number, action: FaultAction) => ({ atMs, action });
