import { unreachable } from '../../shared/basics/errors';
import { decodeCommand, type Command } from './command';
import { encodeResult } from './result';
import { decodeStore, encodeStore, type Session } from './snapshot';

const DONE = encodeResult({ status: 'done' });
const MISSING = encodeResult({ status: 'missing' });
const STALE = encodeResult({ status: 'stale' });
const INVALID = encodeResult({ status: 'invalid' });

/** Number of most recently set keys to display. More are tracked, because some may be deleted. */
const SHOWN_KEYS = 8;
const KEPT_KEYS = 64;

/**
 * The replicated state machine: a key–value store that applies each client write once, even if it appears in the log
 * repeatedly (§8). The same commands in the same order give the same state and results on every server.
 *
 * Client sessions never expire, so memory grows by about 100 bytes per client.
 */
export class KeyValueStore {
  /** Values by key, in the order in which they were last set. */
  private values = new Map<string, string>();
  private sessions = new Map<number, Session>();
  /** The most recently set keys, newest last. */
  private recent = new Set<string>();

  get size(): number {
    return this.values.size;
  }

  /** Returns the most recently set keys with their values, newest first. */
  lastChanged(): [key: string, value: string][] {
    return [...this.recent]
      .reverse()
      .slice(0, SHOWN_KEYS)
      .map((key) => [key, this.values.get(key) ?? '']);
  }

  /** Applies a committed entry's command and returns the encoded `Result`. */
  apply(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
    const command = decodeCommand(bytes);
    if (command === null) return INVALID;
    const { clientId, sequence } = command;
    const session = this.sessions.get(clientId);
    if (session !== undefined && sequence <= session.sequence) {
      return sequence === session.sequence ? session.result : STALE;
    }
    const result = this.execute(command);
    // Results of reads are not stored in the session: they may be large, and repeating a read is equally valid.
    if (command.type !== 'get') this.sessions.set(clientId, { sequence, result });
    return result;
  }

  encode(): Uint8Array {
    const { values, sessions } = this;
    return encodeStore({ values, sessions });
  }

  /** Replaces the content with the output of `encode`. @throws Error if it is not in this version's format */
  restore(bytes: Uint8Array): void {
    ({ values: this.values, sessions: this.sessions } = decodeStore(bytes));
    this.recent = new Set([...this.values.keys()].slice(-KEPT_KEYS));
  }

  private execute(command: Command): Uint8Array<ArrayBuffer> {
    switch (command.type) {
      case 'put':
        this.values.delete(command.key);
        this.values.set(command.key, command.value);
        this.remember(command.key);
        return DONE;
      case 'get': {
        const value = this.values.get(command.key);
        return value === undefined ? MISSING : encodeResult({ status: 'value', value });
      }
      case 'delete':
        this.recent.delete(command.key);
        return this.values.delete(command.key) ? DONE : MISSING;
      case 'noop':
        return DONE;
      default:
        return unreachable(command);
    }
  }

  private remember(key: string): void {
    this.recent.delete(key);
    this.recent.add(key);
    if (this.recent.size <= KEPT_KEYS) return;
    const [oldest] = this.recent;
    if (oldest !== undefined) this.recent.delete(oldest);
  }
}
