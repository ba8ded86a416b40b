import { expect, it } from 'vitest';
import { pacesAt } from '../../../src/lab/predict/paces';

it.each([1, 12, 25])(
  'a rejected minimum of %d ms does not shorten the heartbeats that are tried',
  (minMs) => {
    const paces = pacesAt(80, { minMs, heartbeatMs: 75 });
    expect(paces.map(({ heartbeatMs }) => heartbeatMs)).toEqual([75, 40, 25, 20, 15, 12]);
  },
);
