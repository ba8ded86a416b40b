import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runOnNewClusters } from '../../src/lab/processes/runOnNewClusters';
import { loadTrials } from '../../src/lab/runs/library';
import { seededRandom } from '../../src/node/random';
import { serverIds } from '../../src/shared/basics/ids';
import { DEFAULT_SETTINGS, MAX_TIMEOUT_MS } from '../../src/shared/cluster/settings';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import type { FaultAction, FaultSchedule } from '../../src/shared/experiment/faultSchedule';
import type { TrialRecord } from '../../src/shared/results/trialRecord';
import { trialsOf } from '../lab/simulation/experiments';
import { drawFault, seeds } from '../processes/randomFaults';
import { spawner, scratchFolder } from '../processes/support';

/** Runs one fault schedule as trials on both engines, and compares outcomes, not times. */

/** Between a membership change and the next fault, ms. */
const CHANGE_MS = 1000;
/** After the last fault, ms: longer than all outages before it together. */
const TAIL_MS = 4000;
const SLOW_DISK_MS = 500;
const NEVER = { minMs: MAX_TIMEOUT_MS, maxMs: MAX_TIMEOUT_MS };

interface Given {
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

async function onBothEngines({ nodes, timeline, conditions, trials = 1 }: Given) {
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
  const folder = await scratchFolder();
  try {
    const { runFolder } = await runOnNewClusters({
      experiment: experimentSchema.parse(given),
      spawner,
      runsFolder: folder.path,
      version: '0.0.0',
      signal: new AbortController().signal,
      onProgress: () => undefined,
    });
    return {
      real: (await loadTrials(folder.path, basename(runFolder!))).map(outcomeOf),
      simulated: trialsOf(experimentSchema.parse({ ...given, engine: 'simulation' })).map(outcomeOf),
    };
  } finally {
    await folder.remove();
  }
}

const at = (atMs: number, action: FaultAction) => ({ atMs, action });
const SERVING = { skipped: [], endsServing: true, endsLed: true, wasAlwaysLed: true };

describe('on both engines', () => {
  it.each<[string, Given, object]>([
    [
      'a majority is counted among the current voters',
      {
        nodes: 5,
        timeline: [
          at(0, { type: 'remove', node: 5 }),
          at(0, { type: 'remove', node: 4 }),
          at(CHANGE_MS, { type: 'crash', node: 3 }),
        ],
      },
      SERVING,
    ],
    [
      'a removal without a leader is skipped, and stays so',
      {
        nodes: 3,
        // A leader sends entries while it writes them, so A can restart with the shortest log and never be elected.
        // Its slow disk makes that the usual case, and C then has to time out.
        conditions: {
          slowDisks: [{ node: 1, delay: { kind: 'fixed', ms: 60 } }],
          nodeTimeouts: [
            { node: 2, range: NEVER },
            { node: 3, range: { minMs: 1000, maxMs: 1200 } },
          ],
        },
        timeline: [
          at(300, { type: 'crash', node: 1 }),
          at(350, { type: 'remove', node: 3 }),
          at(400, { type: 'restart', node: 1 }),
          at(1500, { type: 'crash', node: 2 }),
        ],
      },
      { skipped: ['remove@350:noLeader'], endsServing: true, endsLed: true, wasAlwaysLed: false },
    ],
    [
      'a fault waits for its node to start, and a link change for the faults before it',
      {
        nodes: 3,
        timeline: [
          at(100, { type: 'crash', node: 2 }),
          at(101, { type: 'restart', node: 2 }),
          at(102, { type: 'pause', node: 2 }),
          at(103, { type: 'resume', node: 2 }),
          at(1000, { type: 'crash', node: 1 }),
          at(1001, { type: 'isolate', node: 'leader' }),
        ],
      },
      { skipped: ['isolate@1001:noLeader'], endsServing: false, endsLed: false },
    ],
    [
      'a disk without a delay is as slow as when the trial began',
      {
        nodes: 3,
        conditions: { slowDisks: [{ node: 2, delay: { kind: 'fixed', ms: SLOW_DISK_MS } }] },
        timeline: [
          at(0, { type: 'crash', node: 3 }),
          at(0, { type: 'slowDisk', node: 2, delay: { kind: 'fixed', ms: 1 } }),
          at(100, { type: 'slowDisk', node: 2, delay: null }),
        ],
      },
      { ...SERVING, commitsSlowly: true },
    ],
    [
      'each trial begins with all voters, also with one that was down and cut off when it was removed',
      {
        nodes: 3,
        trials: 2,
        conditions: { down: [3] },
        timeline: [
          at(0, { type: 'isolate', node: 3 }),
          at(0, { type: 'remove', node: 3 }),
          at(CHANGE_MS, { type: 'crash', node: 1 }),
        ],
      },
      { alive: 2, skipped: [], endsServing: false, endsLed: false },
    ],
  ])('%s', async (_, given, expected) => {
    const { real, simulated } = await onBothEngines(given);
    expect(real).toEqual(simulated);
    expect(real).toMatchObject(Array.from({ length: given.trials ?? 1 }, () => expected));
  });
});

/** Bursts of faults a few ms apart, with a membership change between them. A keeps running, and so keeps leading. */
function drawSchedule(seed: number, nodes: number): FaultSchedule {
  const random = seededRandom(seed);
  const types = [
    'crash',
    'restart',
    'restart',
    'pause',
    'resume',
    'isolate',
    'rejoin',
    'mend',
    'slowDisk',
  ] as const;
  const followers = serverIds(nodes).slice(1);
  const burst = (fromMs: number, count: number): FaultSchedule =>
    Array.from({ length: count }, (_, nth) =>
      at(fromMs + 5 * nth, drawFault(random, nth === 3 ? ['cut', 'partition', 'heal'] : types, followers)),
    );
  return [
    ...burst(0, 4),
    at(CHANGE_MS, drawFault(random, ['remove'], followers)),
    ...burst(2 * CHANGE_MS, 8),
  ];
}

it.each(seeds(3))('the random schedule of seed %i has the same outcome on both engines', async (seed) => {
  const nodes = 3 + (seed % 3);
  const timeline = drawSchedule(seed, nodes);
  const { real, simulated } = await onBothEngines({ nodes, timeline });
  const lasting = ({ skipped, endsServing, endsLed }: (typeof real)[number]) => ({
    skipped,
    endsServing,
    endsLed,
  });
  expect(real).toHaveLength(1);
  expect(real.map(lasting), JSON.stringify(timeline)).toEqual(simulated.map(lasting));
});
