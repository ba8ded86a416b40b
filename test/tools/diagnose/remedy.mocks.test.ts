import { expect, it, vi } from 'vitest';
import { remedyFor } from '../../../src/tools/diagnose/remedy/remedy';
import { findingsOf, stalled } from './findings';

vi.mock(import('../../../src/tools/advisor/systemAdvice'), () => ({
  systemAdvice() {
    throw new RangeError('out of range');
  },
}));

it('a failure of the advisor is reported, and the other remedies stay', () => {
  expect(remedyFor(findingsOf([stalled(3000)]), [])).toMatchObject({
    change: null,
    notes: ['The advisor failed: out of range.'],
    actions: [{ cause: 'leader-stall' }],
  });
});
