import { createHmac } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { seededRandom } from '../../src/node/random';
import type { AppendEntries, Message } from '../../src/node/raft/types';
import { WireCodec } from '../../src/node/transport/codec';
import { openUdp, type UdpSocket } from '../../src/node/transport/udp';
import { HEADER_BYTES, MAX_DATAGRAM_BYTES, TAG_BYTES } from '../../src/node/transport/wireFormat';
import { dropReasonSchema } from '../../src/shared/cluster/control/toLab';
import { folderForTest } from '../folders';
import { CLUSTER_ID, configOf, KEY, NodeProcess } from './nodeProcess';
import { NODE_ENTRY } from './support';

/** Every single flipped bit and every truncation is sent once. Only the other kinds are drawn. */
const RANDOM_DATAGRAMS = 150_000;
/** Few enough to fit in the smallest receive buffer that a system gives. */
const BATCH = 200;

const leader = new WireCodec({ clusterId: CLUSTER_ID, key: KEY }, 2);
const heartbeat: AppendEntries = {
  type: 'AppendEntries',
  from: 2,
  to: 1,
  term: 5,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  round: 1,
};
const entries = [1, 3, 5].map((term) => ({ term, command: Buffer.from([term]) }));
const sound: readonly [Message, ...Message[]] = [
  heartbeat,
  { ...heartbeat, entries },
  {
    ...heartbeat,
    type: 'RequestVote',
    term: 9,
    lastLogIndex: 99,
    lastLogTerm: 9,
    preVote: false,
    leadershipTransfer: true,
  },
  { ...heartbeat, type: 'TimeoutNow' },
];

const random = seededRandom(20_26);
const upTo = (limit: number): number => Math.floor(random() * limit);
const anyOf = <T>(choices: readonly [T, ...T[]]): T => choices[upTo(choices.length)] ?? choices[0];

/** Draws one of the sound messages. Each is encoded and signed once, and every draw is a copy. */
function drawing(encode: (message: Message) => Buffer): () => Buffer {
  const datagrams = sound.map(encode) as [Buffer, ...Buffer[]];
  return () => Buffer.from(anyOf(datagrams));
}

const soundDatagram = drawing((message) => leader.encode({ message, stampUs: 0 }));

function noise(length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  for (let i = 0; i < length; i += 1) bytes[i] = upTo(256);
  return bytes;
}

function signed(body: Buffer): Buffer {
  const tag = createHmac('sha256', Buffer.from(KEY, 'hex')).update(body).digest();
  return Buffer.concat([body, tag.subarray(0, TAG_BYTES)]);
}

/** Datagrams that a node must drop, though some are made by someone who has the key. */
const hostile: readonly [() => Buffer, ...(() => Buffer)[]] = [
  () => noise(upTo(120)),
  () => Buffer.concat([soundDatagram(), noise(1 + upTo(20))]),
  drawing((message) =>
    new WireCodec({ clusterId: CLUSTER_ID + 1, key: KEY }, 2).encode({ message, stampUs: 0 }),
  ),
  drawing((message) => leader.encode({ message: { ...message, to: 3 }, stampUs: 0 })),
  () => signed(Buffer.concat([soundDatagram().subarray(0, -TAG_BYTES), noise(1 + upTo(20))])),
];

/** Each sound datagram with one bit flipped or cut short, and a signed one that is cut short. */
function* damaged(): Generator<Buffer> {
  for (const datagram of sound.map((message) => leader.encode({ message, stampUs: 0 }))) {
    for (let at = 0; at < datagram.length; at += 1) {
      yield datagram.subarray(0, at);
      for (let bit = 0; bit < 8; bit += 1)
        yield Buffer.from(datagram.map((byte, place) => (place === at ? byte ^ (1 << bit) : byte)));
    }
  }
  const body = leader.encode({ message: { ...heartbeat, entries }, stampUs: 0 }).subarray(0, -TAG_BYTES);
  for (let length = HEADER_BYTES; length < body.length; length += 1) yield signed(body.subarray(0, length));
}

it('a flood of hostile datagrams leaves a running node alive and its state unchanged', async () => {
  const folder = folderForTest();
  const walPath = join(folder, 'node.wal');
  const node = new NodeProcess(NODE_ENTRY);
  const sockets: UdpSocket[] = [];
  try {
    const slow = { ...configOf({}).timing, electionTimeoutMinMs: 60_000, electionTimeoutMaxMs: 60_000 };
    const { port } = await node.start(configOf({ servers: [1, 2, 3], walPath, timing: slow }));
    let heard: () => void = () => undefined;
    const peer = await openUdp({
      port: 0,
      onDatagram: () => {
        heard();
      },
    });
    const stranger = await openUdp({ port: 0, onDatagram: () => undefined });
    sockets.push(peer, stranger);
    node.send({
      type: 'peers',
      ports: [
        [1, port],
        [2, peer.port],
        [3, stranger.port + 1],
      ],
    });

    /** Sends what the leader of term 5 would, and waits for the answer: so all before it has been read. */
    const ask = (message: AppendEntries): Promise<void> => {
      const answered = new Promise<void>((resolve) => (heard = resolve));
      peer.send(leader.encode({ message, stampUs: 0 }), port);
      return answered;
    };
    await node.until(() => node.status !== null);
    await ask({ ...heartbeat, entries });
    await node.until(() => node.status?.lastLogIndex === 3);
    const before = { status: node.status, log: await readFile(walPath) };

    let asked = 1;
    let sent = 0;
    const waiting = [...damaged()];
    const total = waiting.length + RANDOM_DATAGRAMS;
    while (sent < total) {
      for (let i = 0; i < BATCH; i += 1) {
        if (waiting.length > 0) peer.send(waiting.pop()!, port);
        else if (upTo(8) === 0) stranger.send(soundDatagram(), port);
        else if (upTo(1000) === 0) peer.send(Buffer.alloc(MAX_DATAGRAM_BYTES + 1 + upTo(1000)), port);
        else peer.send(anyOf(hostile)(), port);
      }
      sent += BATCH;
      await ask({ ...heartbeat, prevLogIndex: 3, prevLogTerm: 5 });
      asked += 1;
    }

    await node.until(() => node.counters?.received === sent + asked);
    const dropped = node.counters?.dropped;
    const drops = dropReasonSchema.options.map((reason) => dropped?.[reason] ?? 0);
    expect(drops.reduce((sum, n) => sum + n, 0)).toBe(sent);
    for (const count of drops) expect(count).toBeGreaterThan(0);
    expect(node.status).toEqual({
      ...before.status,
      electionFromMs: node.status?.electionFromMs,
      electionDeadlineMs: node.status?.electionDeadlineMs,
    });
    expect(await readFile(walPath)).toEqual(before.log);
  } finally {
    await node.kill();
    await Promise.all(sockets.map((socket) => socket.close()));
  }
});
