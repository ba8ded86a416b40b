import type { Stretch } from '../../shared/basics/stretch';
import type { Clock } from '../clock';
import { openUdp, type UdpOptions, type UdpSocket } from '../transport/udp';
import { clusterIdOf, dueMsOf, HEADER_BYTES, MAX_DATAGRAM_BYTES } from '../transport/wireFormat';

const LENGTH_BYTES = 2;
/** A batch is sent immediately, not at the end of the turn, if one of its datagrams is due within this time, ms. */
const URGENT_MS = 2;

interface Batch {
  readonly datagrams: Buffer[];
  bytes: number;
}

/**
 * The UDP socket shared by all nodes in a host process. Datagrams sent to the same host in one turn of the event loop
 * are packed together unless urgent, each prefixed with its length (u16). The receiving node authenticates its own
 * part.
 */
export class SharedSocket {
  /** Datagram listeners, by cluster ID. */
  readonly #listeners = new Map<number, UdpOptions['onDatagram']>();
  /** Pending outgoing batches, by destination port. */
  readonly #batches = new Map<number, Batch>();
  #firstDueMs = Infinity;

  private constructor(
    private readonly socket: UdpSocket,
    private readonly clock: Pick<Clock, 'nowMs'>,
  ) {}

  /** @throws LabError `io` when there is no free port */
  static async open(clock: Pick<Clock, 'nowMs'>, open = openUdp): Promise<SharedSocket> {
    let shared: SharedSocket | null = null;
    const onDatagram: UdpOptions['onDatagram'] = (batch, sourcePort) => {
      if (shared !== null) shared.#receive(batch, sourcePort);
    };
    shared = new SharedSocket(await open({ port: 0, onDatagram }), clock);
    return shared;
  }

  /** @param stretch that of the cluster, in whose time its datagrams are due */
  attach(clusterId: number, onDatagram: UdpOptions['onDatagram'], stretch: Stretch): UdpSocket {
    this.#listeners.set(clusterId, onDatagram);
    return {
      port: this.socket.port,
      send: (datagram, port) => {
        this.#send(datagram, port, stretch.realMs(dueMsOf(datagram)));
      },
      close: () => {
        if (this.#listeners.get(clusterId) === onDatagram) this.#listeners.delete(clusterId);
        return Promise.resolve();
      },
    };
  }

  /** Sends all batches now. Call before the thread blocks. */
  readonly flush = (): void => {
    for (const [port, { datagrams, bytes }] of this.#batches) {
      const packed = Buffer.allocUnsafe(bytes);
      let at = 0;
      for (const datagram of datagrams) {
        at = packed.writeUInt16BE(datagram.length, at);
        packed.set(datagram, at);
        at += datagram.length;
      }
      this.socket.send(packed, port);
    }
    this.#batches.clear();
    this.#firstDueMs = Infinity;
  };

  #send(datagram: Buffer, port: number, dueMs: number): void {
    const bytes = LENGTH_BYTES + datagram.length;
    if ((this.#batches.get(port)?.bytes ?? 0) + bytes > MAX_DATAGRAM_BYTES) this.flush();
    const isFirst = this.#batches.size === 0;
    const batch = this.#batches.get(port) ?? { datagrams: [], bytes: 0 };
    batch.datagrams.push(datagram);
    batch.bytes += bytes;
    this.#batches.set(port, batch);
    this.#firstDueMs = Math.min(this.#firstDueMs, dueMs);
    if (this.#firstDueMs - this.clock.nowMs() < URGENT_MS) this.flush();
    else if (isFirst) process.nextTick(this.flush);
  }

  #receive(batch: Buffer, sourcePort: number): void {
    for (let at = 0; at + LENGTH_BYTES <= batch.length;) {
      const from = at + LENGTH_BYTES;
      at = from + batch.readUInt16BE(at);
      const datagram = batch.subarray(from, at);
      if (datagram.length < HEADER_BYTES) return;
      this.#listeners.get(clusterIdOf(datagram))?.(datagram, sourcePort);
    }
  }
}
