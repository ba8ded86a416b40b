import { createHmac } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { HmacSha256 } from '../../../src/node/transport/hmac';

it('HmacSha256 gives the same tags as Node’s own HMAC, message after message', async () => {
  await fc.assert(
    fc.property(
      fc.uint8Array({ maxLength: 64 }),
      fc.array(fc.uint8Array({ maxLength: 300 }), { minLength: 1 }),
      (key, messages) => {
        const hmac = new HmacSha256(key);
        const tags = messages.map((message) => hmac.of(message));
        expect(tags).toEqual(
          messages.map((message) => createHmac('sha256', key).update(message).digest('binary')),
        );
      },
    ),
  );
});
