import { expect, it } from 'vitest';
import { packAnswers, packRequests, unpackAnswers, unpackRequests } from '../../src/node/clientMessages';
import type { Answer } from '../../src/shared/cluster/control/toLab';

const bytes = (...values: number[]) => Buffer.from(values);

it('packed requests are unpacked unchanged and in order', () => {
  const requests = [
    { requestId: -1, command: bytes(1, 2, 3) },
    { requestId: 2 ** 47 - 1, command: bytes() },
    { requestId: 0, command: bytes(...Array.from({ length: 300 }, (_, i) => i % 256)) },
  ];
  expect(unpackRequests(packRequests(requests))).toEqual(requests);
  expect(unpackRequests(packRequests([]))).toEqual([]);
});

it('packed answers are unpacked with their outcomes unchanged', () => {
  const answers: Answer[] = [
    { requestId: 1, outcome: { ok: true, index: 2 ** 40, term: 7, result: bytes(0, 9) } },
    { requestId: -5, outcome: { ok: false, reason: 'notLeader', leader: null } },
    { requestId: 3, outcome: { ok: false, reason: 'lost', leader: 25 } },
  ];
  expect(unpackAnswers(packAnswers(answers))).toEqual(answers);
});

it('unpacking rejects truncated data and unknown outcomes', () => {
  const whole = packRequests([{ requestId: 1, command: bytes(1, 2, 3) }]);
  expect(unpackRequests(whole.subarray(0, -1))).toBeNull();
  expect(unpackAnswers(bytes(0, 0, 0, 0, 0, 1, 99, 0))).toBeNull();
});
