import { randomUUID } from 'node:crypto';
import { connect, type NetConnectOpts } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { z } from 'zod';
import type { Command } from '../../node/kv/command';
import type { Result } from '../../node/kv/result';
import { messageOf } from '../../shared/basics/errors';
import type { MemberSetup } from './adapter';
import { DATABASE, TABLE } from './ovsdbFile';
import { withShortSocketPath } from './shortSocketPath';

const answerSchema = z.object({
  id: z.literal(0),
  result: z.unknown(),
  error: z.unknown(),
});
/** An OVSDB transaction's results: one per operation, plus an optional last entry for a transaction-wide error. */
const resultsSchema = z.array(
  z.nullable(
    z.object({
      error: z.optional(z.string()),
      count: z.optional(z.number()),
      rows: z.optional(z.array(z.object({ value: z.string() }))),
    }),
  ),
);
const AGAIN_MS = 20;
const MOST_TRIES = 1500;

/** Sends a client command to an OVSDB member (RFC 7047). @throws Error if it gets no response or fails */
export async function requestOfOvsdb(
  { clientPort }: MemberSetup,
  command: Command,
  signal: AbortSignal,
): Promise<Result> {
  const at = { host: '127.0.0.1', port: clientPort };
  const answer = await ask(at, 'transact', [DATABASE, ...operationsFor(command)], signal);
  const results = resultsSchema.parse(answer);
  const failed = results.find((result) => result?.error !== undefined)?.error;
  // The command's marker row already exists, so this is a retry of a command that has been applied.
  if (failed === 'constraint violation') return { status: 'done' };
  if (failed !== undefined) throw new Error(failed);
  const changed = results[1];
  if (command.type === 'get') {
    const [found] = changed?.rows ?? [];
    return found === undefined ? { status: 'missing' } : { status: 'value', value: found.value };
  }
  return { status: command.type === 'delete' && changed?.count === 0 ? 'missing' : 'done' };
}

/**
 * Builds the OVSDB operations for a command. OVSDB has no client sessions, so each write inserts a unique marker row
 * that makes a retry fail. A read inserts a random marker to force it through Raft, since a leader answers read-only
 * transactions locally.
 */
function operationsFor(command: Command): readonly object[] {
  const insert = (key: string, value: string) => ({ op: 'insert', table: TABLE, row: { key, value } });
  const name = command.type === 'get' ? randomUUID() : `${command.clientId}/${command.sequence}`;
  const mark = insert(`raft-lab/${name}`, '');
  if (command.type === 'noop') return [mark];
  const where = [['key', '==', command.key]];
  const remove = { op: 'delete', table: TABLE, where };
  switch (command.type) {
    case 'get':
      return [mark, { op: 'select', table: TABLE, where, columns: ['value'] }];
    case 'delete':
      return [mark, remove];
    case 'put':
      return [mark, remove, insert(command.key, command.value)];
  }
}

/** Disables the Raft log rate limit of ovsdb-server. Retries for about 30 s, or until the process ends. */
export function disableRateLimit(controlSocket: string, ended: AbortSignal): Promise<void> {
  return withShortSocketPath(controlSocket, async (path) => {
    for (let tries = 1; !ended.aborted; tries += 1) {
      try {
        await ask({ path }, 'vlog/disable-rate-limit', ['raft'], ended);
        return;
      } catch (cause) {
        if (tries === MOST_TRIES) {
          const message = `its control socket ${controlSocket} cannot be used (${messageOf(cause)})`;
          throw new Error(message, { cause });
        }
        await pause(AGAIN_MS);
      }
    }
  });
}

/** Makes one JSON-RPC call on a new connection. @throws Error on an error response or no response */
function ask(
  at: NetConnectOpts,
  method: string,
  params: readonly unknown[],
  signal: AbortSignal,
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const socket = connect(at);
    const giveUp = (): void => {
      socket.destroy(new Error('given up'));
    };
    // Do not use the socket's `signal` option: its listener would stay attached for the signal's whole lifetime.
    signal.addEventListener('abort', giveUp);
    let text = '';
    socket.setEncoding('utf8');
    socket.on('data', (part: string) => {
      text += part;
      const answer = answerIn(text);
      if (answer === null) return;
      if (answer.error == null) resolve(answer.result);
      else reject(new Error(JSON.stringify(answer.error)));
      socket.destroy();
    });
    socket.on('error', reject);
    socket.on('close', () => {
      signal.removeEventListener('abort', giveUp);
      reject(new Error('no answer'));
    });
    socket.write(JSON.stringify({ id: 0, method, params }));
  });
}

/** Parses a JSON-RPC response, or returns null if the text is not yet a complete response. */
function answerIn(text: string): z.infer<typeof answerSchema> | null {
  try {
    return answerSchema.parse(JSON.parse(text));
  } catch {
    return null;
  }
}
