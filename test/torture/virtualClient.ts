import type { Outcome } from '../../src/shared/cluster/control/toLab';
import type { NodeId } from '../../src/shared/basics/ids';
import type { ClientEvent, ClientOperation } from '../../src/shared/safety/clientEvent';
import { encodeCommand } from '../../src/node/kv/command';
import { decodeResult } from '../../src/node/kv/result';
import type { Random } from '../../src/node/random';
import { pick } from './pick';

type Operation = Exclude<ClientOperation, { type: 'append' | 'cas' }>;

/** What a client needs of its cluster. */
export interface ClientWorld {
  readonly nowMs: number;
  after(ms: number, action: () => void): void;
  /** Null is heard when the server is gone before it answers; never when it is paused or cut off. */
  request(server: NodeId, command: Uint8Array<ArrayBuffer>, heard: (outcome: Outcome | null) => void): void;
  tell(event: ClientEvent): void;
  readonly servers: readonly NodeId[];
}

/** So long a client waits for one server, and then for an operation altogether, ms. */
const PATIENCE_MS = 400;
const GIVES_UP_MS = 4000;
const THINKS_MS = 35;
/** Every other client hardly writes: it stays with a leader that is cut off, and would hear old values there. */
const READS = [0.95, 0.5] as const;
const RETRY_MS = 15;

/**
 * A client that does one operation after another. It sends a command again under the same number, to whoever may lead,
 * until it is answered; at times it gives up, as people do.
 */
export class VirtualClient {
  #sequence = 0;
  #server: NodeId = 1;
  #isStopped = false;
  #isWaiting = false;
  #restsUntilMs = 0;

  constructor(
    private readonly id: number,
    private readonly keys: readonly string[],
    private readonly random: Random,
    private readonly world: ClientWorld,
  ) {
    this.#later();
  }

  get isIdle(): boolean {
    return !this.#isWaiting;
  }

  /** No further operations; the one under way is ended. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Begins no operation for that long. */
  rest(ms: number): void {
    this.#restsUntilMs = this.world.nowMs + ms;
  }

  /** Reads a key, for as long as it takes. */
  read(key: string): Promise<void> {
    return new Promise((resolve) => {
      this.#begin({ type: 'get', key }, Infinity, resolve);
    });
  }

  #later(): void {
    this.world.after(this.random() * 2 * THINKS_MS, () => {
      if (this.world.nowMs < this.#restsUntilMs) this.#later();
      else if (!this.#isStopped) {
        this.#begin(this.#operation(), GIVES_UP_MS, () => {
          this.#later();
        });
      }
    });
  }

  #operation(): Operation {
    const key = pick(this.keys, this.random);
    if (this.random() < READS[this.id % 2]!) return { type: 'get', key };
    if (this.random() < 0.1) return { type: 'delete', key };
    return { type: 'put', key, value: `${this.id}.${this.#sequence + 1}` };
  }

  #begin(operation: Operation, patienceMs: number, ended: () => void): void {
    const { world } = this;
    const client = `${this.id}`;
    this.#sequence += 1;
    this.#isWaiting = true;
    const command = encodeCommand({ ...operation, clientId: this.id, sequence: this.#sequence });
    world.tell({ type: 'called', client, operation, atMs: world.nowMs });
    const untilMs = world.nowMs + patienceMs;
    let attempt = 0;
    let isOver = false;

    const end = (heard: { type: 'answered'; value?: string | null } | { type: 'gaveUp' }): void => {
      isOver = true;
      this.#isWaiting = false;
      world.tell({ client, atMs: world.nowMs, ...heard });
      ended();
    };
    const send = (): void => {
      // An answer to an earlier attempt may have come late. It is as good.
      if (isOver) return;
      if (world.nowMs > untilMs) {
        end({ type: 'gaveUp' });
        return;
      }
      const mine = (attempt += 1);
      const again = (leader: NodeId | null): void => {
        if (isOver || attempt !== mine) return;
        attempt += 1;
        this.#server = leader ?? pick(world.servers, this.random);
        world.after(RETRY_MS, send);
      };
      world.request(this.#server, command, (outcome) => {
        if (isOver) return;
        if (outcome?.ok !== true) {
          again(outcome?.leader ?? null);
          return;
        }
        const result = decodeResult(outcome.result);
        if (operation.type !== 'get') end({ type: 'answered' });
        else end({ type: 'answered', value: result?.status === 'value' ? result.value : null });
      });
      world.after(PATIENCE_MS, () => {
        again(null);
      });
    };
    send();
  }
}
