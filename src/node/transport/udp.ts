import type * as dgram from 'node:dgram';
import { DgramAsPromised } from 'dgram-as-promised';
import { LabError, messageOf } from '../../shared/basics/errors';

const LOOPBACK = '127.0.0.1';

/**
 * Receive buffer sizes to try in order, so that few datagrams are lost while the node is busy. Linux accepts any size
 * but silently caps it at `net.core.rmem_max` (208 KiB by default). Raft retransmits whatever overflows.
 */
const RECEIVE_BUFFER_BYTES = [4 << 20, 1 << 20, 256 << 10];

export interface UdpSocket {
  /** The bound port on 127.0.0.1. */
  readonly port: number;
  /** Sends one datagram to a port on 127.0.0.1. If that fails, the datagram is lost. */
  send(datagram: Buffer, port: number): void;
  /** Closes the socket. Safe to call more than once. */
  close(): Promise<void>;
}

export interface UdpOptions {
  /** The port to bind, or 0 to let the system choose. */
  readonly port: number;
  /** Called for each datagram from 127.0.0.1; others are ignored. The listener may keep the buffer. */
  readonly onDatagram: (datagram: Buffer, sourcePort: number) => void;
  readonly dgram?: typeof dgram;
}

/**
 * Binds a UDP socket on 127.0.0.1. Receives through dgram-as-promised's callback, because its `recv` has no queue and
 * loses datagrams. Sends on the underlying socket, because no caller awaits a send.
 * @throws LabError `io` if the port is taken
 */
export async function openUdp({ port, onDatagram, dgram: module }: UdpOptions): Promise<UdpSocket> {
  const promised = DgramAsPromised.createSocket(
    {
      type: 'udp4',
      // A synchronous lookup: otherwise each datagram would wait for the resolver and be sent a tick later.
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
  // Treat send errors as packet loss. Without an error listener, they would end the process.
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
      // The system refuses this size; try the next. If all fail, its default applies.
    }
  }
}
