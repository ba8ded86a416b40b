import type { EventOrigin } from './raftEvent';

/** An operation that a client requests from a key–value store. `append` adds text to the end of the value. */
export type ClientOperation =
  | { readonly type: 'get' | 'delete'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'append'; readonly key: string; readonly value: string }
  /** Compare-and-set, where null means no value. The outcome is `answered` on success and `refused` on a mismatch. */
  | { readonly type: 'cas'; readonly key: string; readonly from: string | null; readonly to: string | null };

/** A client's call or its outcome. A client has one pending operation: a new call abandons the previous one. */
export type ClientEvent = EventOrigin & { readonly client: string } & (
    | { readonly type: 'called'; readonly operation: ClientOperation }
    /** The operation succeeded. `value` is the result of a `get` (null for a missing key), and undefined otherwise. */
    | { readonly type: 'answered'; readonly value?: string | null }
    /** The operation definitely did not take effect. */
    | { readonly type: 'refused' }
    /** The client stopped waiting. The operation may still take effect, but no response will be recorded. */
    | { readonly type: 'gaveUp' }
  );
export type ClientEventOf<T extends ClientEvent['type']> = Extract<ClientEvent, { type: T }>;
