import { describe, expect, it } from 'vitest';
import { draftOf, readDraft } from '../../../src/renderer/state/experiments/draft';
import {
  withFittingFailure,
  withFrame,
  withSystem,
} from '../../../src/renderer/state/experiments/draftEdits';
import { SWEEP_PRESETS, sweepFor } from '../../../src/renderer/state/experiments/sweepPresets';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { cellExperiments } from '../../../src/shared/sweep/grid';
import { usualSettings } from '../../../src/shared/systems/measured';

const QUESTION = SWEEP_PRESETS.find(({ id }) => id === 'failures')!;
const formFor = (live) => draftOf(sweepFor(QUESTION, live));

describe('the question about failures', () => {
  it('takes the nodes, the network and the timeouts from Live, and scales its observation to them', () => {
    const cluster = {
      nodes: 7,
      latency: { kind: 'fixed', ms: 12 },
      electionTimeoutMinMs: 1000,
      electionTimeoutMaxMs: 2000,
      heartbeatMs: 100,
    };
    const cells = cellExperiments(readDraft(formFor({ ...FIRST_SETTINGS, ...cluster })).sweep!);
    expect(cells).toHaveLength(32);
    for (const cell of cells)
      expect(cell).toMatchObject({ engine: 'simulation', trials: 20, observeMs: 24_000, cluster });
  });

  it('keeps Live’s lease reads, which can block an election, and does not take them for CheckQuorum', () => {
    const { sweep } = readDraft(formFor({ ...FIRST_SETTINGS, leaseReads: true }));
    expect(sweep!.base.cluster).toMatchObject({ leaseReads: true, checkQuorum: false });
  });

  it('takes three trials on real nodes', () => {
    const { sweep } = readDraft(withFrame(formFor(FIRST_SETTINGS), { engine: 'processes' }));
    expect(sweep).toMatchObject({ base: { engine: 'processes' }, stop: { trials: 3 } });
  });

  it.each([
    ['Live runs it', () => formFor({ ...usualSettings('etcd'), nodes: 5, system: 'etcd' })],
    ['the form chooses it', () => withSystem(formFor(FIRST_SETTINGS), 'etcd')],
  ])('varies only PreVote for etcd, which always has CheckQuorum, if %s', (_, form) => {
    const { sweep } = readDraft(form());
    expect(sweep).toMatchObject({ base: { system: 'etcd', engine: 'processes' }, stop: { trials: 3 } });
    expect(sweep!.axes.map(({ parameter }) => parameter)).toEqual(['failure', 'preVote']);
  });
});

describe('a form of crashes', () => {
  const before = draftOf({
    base: experimentSchema.parse({ engine: 'simulation' }),
    axes: [{ parameter: 'nodes', values: '3,5' }],
  });
  const axes = [...before.axes, { key: 1, parameter: 'failure', text: 'all' } as const];
  const after = withFittingFailure(before, { ...before, axes });

  it('becomes a workload with few trials when it gets a failure axis', () => {
    expect(readDraft(after).sweep).toMatchObject({ base: { kind: 'workload' }, stop: { trials: 20 } });
  });

  it('loses its failures with another kind of trial', () => {
    const { sweep } = readDraft(withFrame(after, { kind: 'leader-crash' }));
    expect(sweep!.axes.map(({ parameter }) => parameter)).toEqual(['nodes']);
    expect(sweep!.base.failure).toBeUndefined();
  });
});
