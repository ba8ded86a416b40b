import { describe, expect, it } from 'vitest';
import { SWEEP_PRESETS, sweepFor, takenFromLive } from '../../../src/renderer/state/experiments/sweepPresets';
import { same } from '../../../src/shared/basics/same';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import type { WantedCluster } from '../../../src/shared/cluster/wantedCluster';
import { cellExperiments } from '../../../src/shared/sweep/grid';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { usualSettings } from '../../../src/shared/systems/measured';

const CHANGES: readonly Partial<WantedCluster>[] = [
  { nodes: 7 },
  { electionTimeoutMinMs: 200, electionTimeoutMaxMs: 400, heartbeatMs: 100 },
  { heartbeatMs: 30 },
  { latency: { kind: 'fixed', ms: 33 } },
  { loss: 0.02 },
  { preVote: true },
  { checkQuorum: true },
  { leaseReads: true },
  { transport: 'tcp' },
  { blockingWrites: true },
  { durability: 'memory' },
  { persist: { kind: 'fixed', ms: 9 } },
  { writesPerSecond: 500 },
  { clientLoadPerSecond: 50 },
  { nodeTimeouts: [{ node: 1, range: { minMs: 100, maxMs: 140 } }] },
];

describe.each(SWEEP_PRESETS)('the card of “$question”', (preset) => {
  const cellsFor = (live: WantedCluster) => cellExperiments(sweepSchema.parse(sweepFor(preset, live)));

  it('changes with a setting on Live exactly if the sweep’s cells do', () => {
    const differing = (of: (live: WantedCluster) => unknown) =>
      CHANGES.filter((change) => !same(of({ ...FIRST_SETTINGS, ...change }), of(FIRST_SETTINGS)));
    expect(differing((live) => takenFromLive(preset, live))).toEqual(differing(cellsFor));
  });
});

it('the card of the question about widths names the nodes, the range and what is unusual', () => {
  const live = { ...FIRST_SETTINGS, nodes: 7, preVote: true };
  expect(takenFromLive(SWEEP_PRESETS[0]!, live)).toEqual(['7 nodes', '150–300 ms', 'PreVote']);
});

it('a question about crashes does not claim the timing of another system on Live', () => {
  const live = { ...FIRST_SETTINGS, ...usualSettings('etcd'), system: 'etcd' as const, nodes: 3 };
  expect(takenFromLive(SWEEP_PRESETS[0]!, live)).toEqual(['3 nodes']);
});
