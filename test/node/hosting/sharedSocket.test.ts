import { beforeEach, expect, it } from 'vitest';
import { SharedSocket } from '../../../src/node/hosting/sharedSocket';
import { WireCodec } from '../../../src/node/transport/codec';
import { MAX_DATAGRAM_BYTES } from '../../../src/node/transport/wireFormat';
import { REAL_TIME } from '../../clusterClock';

let shared: SharedSocket;
let sent: [Buffer, number][];
let arrive: (batch: Buffer, port: number) => void;

beforeEach(async () => {
  sent = [];
  shared = await SharedSocket.open({ nowMs: () => 1000 }, ({ onDatagram }) => {
    arrive = onDatagram;
    return Promise.resolve({
      port: 1,
      send: (...what) => void sent.push(what),
      close: () => Promise.resolve(),
    });
  });
});

const datagramOf = (clusterId, dueMs = 1015) =>
  new WireCodec({ clusterId, key: '00'.repeat(32) }, 1).encode(
    { message: { type: 'TimeoutNow', from: 1, to: 2, term: 1 }, stampUs: 0 },
    1000 * dueMs,
  );

it('the datagrams of a turn travel together, and each reaches its own cluster while that is attached', async () => {
  const received: unknown[] = [];
  const [a, b, c] = [7, 8, 9].map((id) =>
    shared.attach(id, (...what) => received.push([id, ...what]), REAL_TIME),
  );
  a!.send(datagramOf(7), 2);
  b!.send(datagramOf(8), 2);
  c!.send(datagramOf(9), 2);
  a!.send(datagramOf(7), 3);
  await b!.close();
  await new Promise(setImmediate);
  expect(sent.map(([, port]) => port)).toEqual([2, 3]);
  arrive(sent[0]![0], 5);
  expect(received).toEqual([7, 9].map((id) => [id, datagramOf(id), 5]));
});

it('a datagram that is nearly due does not wait for the end of the turn', () => {
  shared.attach(7, () => undefined, REAL_TIME).send(datagramOf(7, 1001), 2);
  expect(sent).toHaveLength(1);
});

it('a batch stays within the size limit and loses nothing', () => {
  let received = 0;
  const socket = shared.attach(7, () => (received += 1), REAL_TIME);
  for (let count = 0; count < 4000; count += 1) socket.send(datagramOf(7), 2);
  shared.flush();
  for (const [batch] of sent) arrive(batch, 1);
  expect(Math.max(...sent.map(([batch]) => batch.length))).toBeLessThanOrEqual(MAX_DATAGRAM_BYTES);
  expect(received).toBe(4000);
});

it('bytes that are not a batch reach no node', () => {
  const received: unknown[] = [];
  shared.attach(7, (datagram) => received.push(datagram), REAL_TIME);
  for (const fill of [0, 1, 255])
    for (const length of [0, 1, 2, 5, 300]) arrive(Buffer.alloc(length, fill), 1);
  expect(received).toEqual([]);
});
