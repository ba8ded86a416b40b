import { describe, expect, it } from 'vitest';
import type { LinkSnapshot } from '../../../src/shared/cluster/clusterSnapshot';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { directionOf, linkValues, ownCondition } from '../../../src/renderer/widgets/ring/linkOwn';

const settings = { ...DEFAULT_SETTINGS, latency: { kind: 'fixed', ms: 15 }, loss: 0.07 } as const;
const fast = { kind: 'fixed', ms: 1 } as const;
const link = (from: number, to: number, conditions: LinkSnapshot['conditions']): LinkSnapshot => ({
  from,
  to,
  cut: false,
  conditions,
});

describe('a link with conditions of its own', () => {
  const cluster = { settings, links: [link(2, 1, { delay: fast, duplicate: 0.05 })] };

  it('shows its own conditions, and the cluster’s for the rest', () => {
    expect(linkValues(cluster, 2, 1)).toEqual({ lossPercent: 7, delay: fast, duplicatePercent: 5 });
    expect(linkValues(cluster, 1, 2)).toEqual({
      lossPercent: 7,
      delay: settings.latency,
      duplicatePercent: 0,
    });
  });

  it('opens on the direction that has the conditions, or on both if they are equal', () => {
    expect(directionOf(cluster, 1, 2)).toBe('back');
    expect(directionOf(cluster, 2, 1)).toBe('forth');
    expect(directionOf(cluster, 1, 3)).toBe('both');
    const alike = { settings, links: [link(1, 2, { loss: 0.5 }), link(2, 1, { loss: 0.5 })] };
    expect(directionOf(alike, 1, 2)).toBe('both');
  });

  it('stores only the conditions that differ from the cluster’s', () => {
    expect(
      ownCondition(cluster, { from: 2, to: 1 }, { lossPercent: 7, delay: fast, duplicatePercent: 0 }),
    ).toEqual({
      loss: null,
      delay: fast,
      duplicate: null,
    });
    expect(ownCondition(cluster, { from: 1, to: 2 }, linkValues(cluster, 1, 2))).toEqual({
      loss: null,
      delay: null,
      duplicate: null,
    });
  });
});
