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
/** One result for each operation; after the last there may be one more, with what was wrong with the whole. */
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

/** Sends a client's command to a member (RFC 7047). @throws Error when it is not answered, or was not carried out */
export async function requestOfOvsdb(
  { clientPort }: MemberSetup,
  command: Command,
  signal: AbortSignal,
): Promise<Result> {
  const at = { host: '127.0.0.1', port: clientPort };
  const answer = await ask(at, 'transact', [DATABASE, ...operationsFor(command)], signal);
  const results = resultsSchema.parse(answer);
  const failed = results.find((result) => result?.error !== undefined)?.error;
  // Its mark is there: it was carried out before, and only the answer was lost.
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
 * OVSDB does not know its clients: each change leaves a mark, which it cannot leave again. A read leaves a new one each
 * time, as a leader would answer by itself where nothing is written.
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

/** Lets a server log every message, however many there are. Waits until it takes commands, or has ended. */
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

/** One JSON-RPC call on a connection of its own. @throws Error when it is refused or not answered */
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
    // By the option `signal` a socket would listen for as long as the signal lives.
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

/** Null while it has not come as a whole. */
function answerIn(text: string): z.infer<typeof answerSchema> | null {
  try {
    return answerSchema.parse(JSON.parse(text));
  } catch {
    return null;
  }
}
