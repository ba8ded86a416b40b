import { describe, expect, it } from 'vitest';
import { participationOf } from '../../../src/renderer/widgets/measurement/participation';
import { DEFAULT_CONDITIONS } from '../../../src/shared/experiment/conditions';

describe('the participation note beside Measure', () => {
  it('appears if some nodes do not take part, with the number of voters left after a crash', () => {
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
