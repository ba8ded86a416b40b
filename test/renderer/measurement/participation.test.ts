import { describe, expect, it } from 'vitest';
import { participationOf } from '../../../src/renderer/widgets/measurement/participation';
import { DEFAULT_CONDITIONS } from '../../../src/shared/experiment/conditions';

describe('who takes part, beside Measure', () => {
  it('is told where not all do, with how many are left to vote after a crash', () => {
    expect(participationOf('leader-crash', DEFAULT_CONDITIONS, 5)).toBeNull();
    expect(participationOf('leader-crash', { ...DEFAULT_CONDITIONS, down: [4] }, 5)).toEqual({
      inShort: '4 of 5 take part',
      inFull: 'D is down or cut off: without the leader, 3 of 5 are left to vote in each trial.',
    });
    expect(participationOf('steady', { ...DEFAULT_CONDITIONS, down: [4, 5] }, 5)?.inFull).toBe(
      'D, E are down or cut off, in every trial.',
    );
  });
});
