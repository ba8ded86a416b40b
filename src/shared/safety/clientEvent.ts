import type { EventOrigin } from './raftEvent';

/** What clients ask of a key–value store. `append` adds to the value's end. */
export type ClientOperation =
  | { readonly type: 'get' | 'delete'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'append'; readonly key: string; readonly value: string }
  /** Compare-and-set; null is no value. It is `answered` only if it succeeded, and `refused` if the comparison failed. */
  | { readonly type: 'cas'; readonly key: string; readonly from: string | null; readonly to: string | null };

/** What a client did, and heard. It has one operation at a time: with the next one, it has given up the one before. */
export type ClientEvent = EventOrigin & { readonly client: string } & (
    | { readonly type: 'called'; readonly operation: ClientOperation }
    /** `value`: what `get` read, null for a key without one; absent for the others. */
    | { readonly type: 'answered'; readonly value?: string | null }
    /** It certainly did not happen. */
    | { readonly type: 'refused' }
    /** The client waits no more. It may still happen, and nobody will tell. */
    | { readonly type: 'gaveUp' }
  );
export type ClientEventOf<T extends ClientEvent['type']> = Extract<ClientEvent, { type: T }>;
