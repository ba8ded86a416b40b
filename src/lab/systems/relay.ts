import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type { NodeId } from '../../shared/basics/ids';
import { DelayedPipe } from './delayedPipe';
import type { Links } from './links';

export interface RelayOptions {
  readonly member: NodeId;
  readonly links: Links;
  /** Returns the port on which the member's process currently listens, or null if it has no process. */
  readonly target: () => number | null;
  /** Identifies the member that opened a connection from the bytes it sent, or returns null if unknown. */
  readonly callerOf: (sent: string) => NodeId | null;
}

/** Bytes of earlier data to search again on each read, in case the caller's name is split between two reads. */
const OVERLAP_BYTES = 256;

/**
 * A TCP proxy through which peers reach one member. It applies link delay, loss and cuts in each direction, without
 * needing root.
 *
 * A caller may identify itself late: etcd sends Raft messages on connections first opened for anonymous health probes.
 * Until then the connection could belong to any link, so it is held while any of the member's links is cut.
 */
export class Relay {
  readonly #server: Server;
  readonly #options: RelayOptions;
  readonly #open = new Set<Socket>();

  private constructor(options: RelayOptions) {
    this.#options = options;
    this.#server = createServer({ noDelay: true, allowHalfOpen: true }, (caller) => {
      this.#connected(caller);
    });
  }

  /** Starts a relay on `port`, or on any free port if it is 0. @throws Error if the port is in use */
  static async listen(options: RelayOptions, port: number): Promise<Relay> {
    const relay = new Relay(options);
    await new Promise<void>((resolve, reject) => {
      relay.#server.once('error', reject);
      relay.#server.listen(port, '127.0.0.1', resolve);
    });
    return relay;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#open) socket.destroy();
  }

  #connected(caller: Socket): void {
    const { target, callerOf, member, links } = this.#options;
    const port = target();
    if (port === null) {
      caller.destroy();
      return;
    }
    const callee = connect({ host: '127.0.0.1', port, noDelay: true, allowHalfOpen: true });
    let from: NodeId | null = null;
    let searched = '';
    const anonymousMs = (): number => (links.hasCutAt(member) ? Infinity : 0);
    const there = new DelayedPipe(callee, () => (from === null ? anonymousMs() : links.holdMs(from, member)));
    const back = new DelayedPipe(caller, () => (from === null ? anonymousMs() : links.holdMs(member, from)));
    const changed = (): void => {
      there.changed();
      back.changed();
    };
    const unsubscribe = links.onChange(changed);
    caller.on('data', (bytes: Buffer) => {
      if (from === null) {
        searched = searched.slice(-OVERLAP_BYTES) + bytes.toString('latin1');
        from = callerOf(searched);
        changed();
      }
      there.send(bytes);
    });
    callee.on('data', (bytes: Buffer) => {
      back.send(bytes);
    });
    for (const [socket, pipe] of [
      [caller, there],
      [callee, back],
    ] as const) {
      this.#open.add(socket);
      // A killed process resets its connections. Forward the reset as a close, with the same link delay as data.
      socket.on('error', () => {
        pipe.send(null);
      });
      socket.on('end', () => {
        pipe.send(null);
      });
      socket.on('close', () => {
        this.#open.delete(socket);
        if (this.#open.has(socket === caller ? callee : caller)) return;
        unsubscribe();
        there.close();
        back.close();
      });
    }
  }
}
