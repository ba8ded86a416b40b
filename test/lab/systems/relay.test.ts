import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { afterEach, expect, it } from 'vitest';
import { seededRandom } from '../../../src/node/random';
import { Links } from '../../../src/lab/systems/links';
import { Relay } from '../../../src/lab/systems/relay';
import { monotonicMs } from '../../../src/shared/basics/time';
import type { LinkRule } from '../../../src/shared/cluster/control/toNode';

const OPEN: Omit<LinkRule, 'to'> = {
  cut: false,
  loss: 0,
  lossBursts: null,
  duplicate: 0,
  delay: { kind: 'fixed', ms: 0 },
};
const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});

/** Member 2 behind a relay, with a connection from member 1. */
async function connected(links: Links, greeting = 'from 1.') {
  const member = createServer().listen(0, '127.0.0.1');
  await once(member, 'listening');
  const { port } = member.address() as AddressInfo;
  const callerOf = (sent: string): number | null => (sent.includes('from 1') ? 1 : null);
  const relay = await Relay.listen({ member: 2, links, target: () => port, callerOf }, 0);
  const caller = connect(relay.port, '127.0.0.1');
  const accepted = once(member, 'connection');
  caller.write(greeting);
  const [callee] = (await accepted) as [Socket];
  closing.push(() => {
    caller.destroy();
    relay.close();
    member.close();
  });
  return { caller, callee };
}

/** Everything that a socket receives until it has received `last`. */
async function readUntil(socket: Socket, last: string): Promise<string> {
  let text = '';
  while (!text.includes(last)) text += String((await once(socket, 'data'))[0]);
  return text;
}

it('bytes on a cut link wait until it is mended, and arrive in order', async () => {
  const links = new Links(seededRandom(1));
  const { caller, callee } = await connected(links);
  expect(await readUntil(callee, '.')).toBe('from 1.');
  links.schedule(1, [{ ...OPEN, to: 2, cut: true }]);
  caller.write('a');
  caller.write('b');
  // The other direction is not cut, and what comes back proves that both were sent before the link is mended.
  callee.write('back.');
  expect(await readUntil(caller, '.')).toBe('back.');
  expect(callee.read()).toBeNull();
  links.schedule(1, [{ ...OPEN, to: 2 }]);
  caller.write('c.');
  expect(await readUntil(callee, '.')).toBe('abc.');
});

it('a caller that identifies itself late, and in two parts, uses its link from then on', async () => {
  const links = new Links(seededRandom(1));
  const { caller, callee } = await connected(links, 'probe.fro');
  expect(await readUntil(callee, 'fro')).toBe('probe.fro');
  links.schedule(1, [{ ...OPEN, to: 2, cut: true }]);
  caller.write('m 1: vote.');
  callee.write('back.');
  // The link back is not cut, but it carries this only once the relay knows the caller.
  expect(await readUntil(caller, '.')).toBe('back.');
  callee.write('again.');
  expect(await readUntil(caller, '.')).toBe('again.');
  expect(callee.read()).toBeNull();
  links.schedule(1, [{ ...OPEN, to: 2 }]);
  expect(await readUntil(callee, '.')).toBe('m 1: vote.');
});

it.each([
  { from: 3, to: 2 },
  { from: 2, to: 3 },
])('an anonymous caller is held while the link $from → $to is cut', async ({ from, to }) => {
  const links = new Links(seededRandom(1));
  links.schedule(from, [{ ...OPEN, to, cut: true }]);
  const anonymous = await connected(links, 'probe.');
  // A later connection that gets through proves that the relay has read the earlier one.
  expect(await readUntil((await connected(links)).callee, '.')).toBe('from 1.');
  expect(anonymous.callee.read()).toBeNull();
  links.schedule(from, [{ ...OPEN, to }]);
  expect(await readUntil(anonymous.callee, '.')).toBe('probe.');
});

it('a link’s delay applies in one direction only', async () => {
  const links = new Links(seededRandom(1));
  links.schedule(1, [{ ...OPEN, to: 2, delay: { kind: 'fixed', ms: 150 } }]);
  const fromMs = monotonicMs();
  const { caller, callee } = await connected(links);
  await readUntil(callee, '.');
  const thereMs = monotonicMs() - fromMs;
  expect(thereMs).toBeGreaterThan(149);
  callee.write('back.');
  expect(await readUntil(caller, '.')).toBe('back.');
});

it('a lost segment is delayed by a retransmission, and nothing arrives while loss is 100%', () => {
  const links = new Links(seededRandom(1));
  links.schedule(1, [{ ...OPEN, to: 2, loss: 0.5, delay: { kind: 'fixed', ms: 500 } }]);
  // Segments that follow each other at once are resent after a round trip, and then after timeouts of 1200 ms.
  const held = Array.from({ length: 200 }, () => Math.floor(links.holdMs(1, 2) / 500) * 500);
  expect([...new Set(held)].sort((a, b) => a - b).slice(0, 4)).toEqual([500, 1500, 2500, 5000]);
  links.schedule(1, [{ ...OPEN, to: 2, loss: 1 }]);
  expect(links.holdMs(1, 2)).toBe(Infinity);
  expect(links.holdMs(2, 1)).toBe(0);
});

it('data lost in a burst is resent until the burst has ended', () => {
  const links = new Links(seededRandom(1));
  links.schedule(1, [{ ...OPEN, to: 2, lossBursts: { meanGapMs: 1, meanLengthMs: 60_000, loss: 1 } }]);
  expect([links.holdMs(1, 2), links.holdMs(2, 1)]).toEqual([51_200, 0]);
});
