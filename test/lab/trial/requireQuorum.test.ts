import { describe, expect, it } from 'vitest';
import { requireLeader } from '../../../src/lab/trial/requireQuorum';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';

const experiment = (kind: string, cluster: object) =>
  experimentSchema.parse({ kind, cluster: { ...DEFAULT_SETTINGS, ...cluster } });

describe('an experiment that needs a leader', () => {
  it('is refused at 100% loss, with the reason', () => {
    expect(() => {
      requireLeader(experiment('leader-crash', { loss: 1 }));
    }).toThrow('At 100% loss no message arrives, so no leader can be elected: set a lower loss.');
  });

  it.each([
    ['leader-crash', { loss: 0.99 }],
    ['cold-start', { loss: 1 }],
    ['steady', { loss: 1, nodes: 1 }],
  ])('is accepted as a %s with %o', (kind, cluster) => {
    expect(() => {
      requireLeader(experiment(kind, cluster));
    }).not.toThrow();
  });
});
