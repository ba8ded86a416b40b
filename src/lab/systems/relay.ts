import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type { NodeId } from '../../shared/basics/ids';
import { DelayedPipe } from './delayedPipe';
import type { Links } from './links';

export interface RelayOptions {
  /** Whose address this is. */
  readonly member: NodeId;
  readonly links: Links;
  /** Where the member itself listens now; null while it has no process. */
  readonly target: () => number | null;
  /** Who opened a connection, by bytes that it sent; null: they do not tell. */
  readonly callerOf: (sent: string) => NodeId | null;
}

/** A caller's name may be split between two reads: this many bytes of the earlier ones are searched again. */
const OVERLAP_BYTES = 256;

/**
 * The address at which the other members reach one member. Delay, loss and cuts of links are made here, without root:
 * bytes from the caller travel on the link from it, bytes to the caller on the link back.
 *
 * A caller may name itself late: etcd sends Raft messages on connections that it opened for anonymous health probes.
 * Until it does, its connection could be on any link, so it is held while any link of the member is cut.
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

  /** @param port 0: any that is free @throws Error when the port is taken */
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
    caller.on('data', (bytes) => {
      if (from === null) {
        searched = searched.slice(-OVERLAP_BYTES) + bytes.toString('latin1');
        from = callerOf(searched);
        changed();
      }
      there.send(bytes);
    });
    callee.on('data', (bytes) => {
      back.send(bytes);
    });
    for (const [socket, pipe] of [
      [caller, there],
      [callee, back],
    ] as const) {
      this.#open.add(socket);
      // A process that was killed resets its connections: the other side hears of it as late as of all else.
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
