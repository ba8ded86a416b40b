import { describe, expect, it } from 'vitest';
import { WireCodec } from '../../../src/node/transport/codec';
import { LinkConditioner } from '../../../src/node/transport/conditioner';
import { Inbound } from '../../../src/node/transport/inbound';
import { resentAfterMs, retransmissionOn } from '../../../src/shared/delays/retransmission';
import { ManualClock } from '../fakes';

const delay = { kind: 'fixed', ms: 15 } as const;

it.each([
  [75, [105, 335, 795]],
  [200, [230, 460, 920]],
  [210, [450, 680, 1140]],
  [500, [230, 460, 920]],
])(
  'with a round trip of 30 ms and a heartbeat of %i ms, one to three losses cost %j ms',
  (heartbeatMs, costsMs) => {
    expect([1, 2, 3].map((losses) => resentAfterMs(retransmissionOn(delay, heartbeatMs), losses))).toEqual(
      costsMs,
    );
  },
);

describe('a link over TCP', () => {
  const rule = {
    to: 2,
    cut: false,
    loss: 0.5,
    lossBursts: null,
    delay,
    duplicate: 0,
    tcp: retransmissionOn(delay, 30),
  };
  const heartbeat = { type: 'AppendEntries', to: 2 } as const;

  /** Returns a link that loses its first attempts. */
  function linkLosing(attempts) {
    let left = attempts;
    const link = new LinkConditioner(() => (left-- > 0 ? 0 : 0.9));
    link.schedule([rule], 0);
    return link;
  }

  it('holds up the messages behind a lost one, and says which', () => {
    const link = linkLosing(1);
    const fates = [0, 30, 61].map((atMs) => [
      Math.round(atMs + link.delaysOf(heartbeat, atMs)[0]!),
      link.isHeldUp(2),
    ]);
    expect(fates).toEqual([
      [75, true],
      [75, true],
      [76, false],
    ]);
  });

  it('resends a vote only after the timeout, because nothing follows it', () => {
    expect(linkLosing(1).delaysOf({ type: 'RequestVoteReply', to: 2 }, 0)).toEqual([15 + 230]);
  });

  it.each([{ cut: true }, { loss: 1 }])('drops a message with %o', (change) => {
    const link = linkLosing(0);
    link.schedule([{ ...rule, ...change }], 0);
    expect(link.delaysOf(heartbeat, 0)).toEqual([]);
  });

  it.each([{ loss: 0 }, { tcp: undefined }])('is free at once after a change to %o', (change) => {
    const link = linkLosing(8);
    expect(link.delaysOf(heartbeat, 0)[0]).toBeGreaterThan(20_000);
    link.schedule([{ ...rule, ...change }], 10);
    expect([link.delaysOf(heartbeat, 10), link.isHeldUp(2)]).toEqual([[15], false]);
  });
});

it('a message that is due on arrival waits for an earlier one whose timer is late', () => {
  const identity = { clusterId: 1, key: '0f'.repeat(32) };
  const clock = new ManualClock();
  const terms: number[] = [];
  const inbound = new Inbound(
    new WireCodec(identity, 2),
    new Map([[1, 4001]]),
    clock,
    ({ message }) => terms.push(message.term),
    () => undefined,
  );
  const arrive = (term) => {
    const message = { type: 'TimeoutNow', from: 1, to: 2, term } as const;
    inbound.receive(new WireCodec(identity, 1).encode({ message, stampUs: 0 }, 1_010_000), 4001);
  };
  arrive(1);
  clock.now = 1011;
  arrive(2);
  clock.reach(1012);
  expect(terms).toEqual([1, 2]);
});
