// @module-tag slow
import { expect, it } from 'vitest';
import { calculateHere } from '../../../src/lab/predict/calculations';
import { cancel, newCancelFlag } from '../../../src/lab/predict/cancellation';
import { summariseTrials } from '../../../src/lab/predict/summariseTrials';
import { TOO_COSTLY } from '../../../src/shared/predict/prediction';
import { experimentIn } from '../../main/cli/raftLab';

const failing = (flags) => experimentIn(`--failure leader-deaf --trials 20 ${flags}`);

it('the trials of a failure can be cancelled', () => {
  const flag = newCancelFlag();
  cancel(flag);
  expect(() => calculateHere('summariseTrials', [failing('--nodes 9')], flag)).toThrow('cancelled');
});

it('trials that send too many messages are given up', () => {
  const costly = failing('--nodes 25 --election-timeout 5000-10000 --heartbeat 5');
  expect(() => summariseTrials(costly)).toThrow(TOO_COSTLY);
});
