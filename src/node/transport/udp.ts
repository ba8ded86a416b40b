import type * as dgram from 'node:dgram';
import { DgramAsPromised } from 'dgram-as-promised';
import { LabError, messageOf } from '../../shared/basics/errors';

const LOOPBACK = '127.0.0.1';

/**
 * Asked for in turn until one is granted, so that few datagrams are lost while the node is busy. Linux refuses none: it
 * silently grants no more than `net.core.rmem_max`, by default 208 KiB. What overflows is lost and sent again.
 */
const RECEIVE_BUFFER_BYTES = [4 << 20, 1 << 20, 256 << 10];

export interface UdpSocket {
  /** The bound port on 127.0.0.1. */
  readonly port: number;
  /** Sends one datagram to a port on 127.0.0.1. If that fails, the datagram is lost. */
  send(datagram: Buffer, port: number): void;
  /** May be called more than once. */
  close(): Promise<void>;
}

export interface UdpOptions {
  /** 0 lets the system choose. */
  readonly port: number;
  /** The listener may keep the bytes. It gets datagrams from 127.0.0.1 only. */
  readonly onDatagram: (datagram: Buffer, sourcePort: number) => void;
  /** Used instead of `node:dgram`. */
  readonly dgram?: typeof dgram;
}

/**
 * Binds a UDP socket on 127.0.0.1. Of dgram-as-promised it uses the callback, as `recv` keeps no queue and loses
 * datagrams; it sends on the socket beneath, as nobody awaits a datagram.
 * @throws LabError `io` when the port is taken
 */
export async function openUdp({ port, onDatagram, dgram: module }: UdpOptions): Promise<UdpSocket> {
  const promised = DgramAsPromised.createSocket(
    {
      type: 'udp4',
      // Without this, each datagram would wait for the resolver and leave a tick later.
      lookup: (_host, _options, callback) => {
        callback(null, LOOPBACK, 4);
      },
      ...(module === undefined ? {} : { dgram: module }),
    },
    (datagram, { address, port: sourcePort }) => {
      if (address === LOOPBACK) onDatagram(datagram, sourcePort);
    },
  );
  const { socket } = promised;
  // A datagram that cannot be sent is lost. Without a listener, its error would end the process.
  const ignore = (): void => undefined;
  socket.on('error', ignore);
  const bound = await promised.bind({ port, address: LOOPBACK, exclusive: true }).catch((error: unknown) => {
    throw new LabError(
      'io',
      `UDP port ${port} on ${LOOPBACK} cannot be used (${messageOf(error)}). Another program may be using it.`,
      { cause: error },
    );
  });
  growReceiveBuffer(socket);
  let closed: Promise<void> | null = null;
  return {
    port: bound.port,
    send: (datagram, toPort) => {
      if (closed === null) socket.send(datagram, toPort, LOOPBACK);
    },
    close: () => (closed ??= promised.close()),
  };
}

function growReceiveBuffer(socket: dgram.Socket): void {
  for (const bytes of RECEIVE_BUFFER_BYTES) {
    try {
      socket.setRecvBufferSize(bytes);
      return;
    } catch {
      // Too much for this system. If all are, its default stays.
    }
  }
}
