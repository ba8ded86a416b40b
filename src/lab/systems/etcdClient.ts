import { z } from 'zod';
import type { Command } from '../../node/kv/command';
import type { Result } from '../../node/kv/result';
import type { MemberSetup } from './adapter';
import { post } from './post';

/** Response to an etcd range request. The JSON gateway omits fields that are empty, 0 or false. */
const rangeSchema = z.object({ kvs: z.array(z.object({ value: z.string().default('') })).default([]) });
const txnSchema = z.object({
  responses: z
    .array(z.object({ response_delete_range: z.object({ deleted: z.string().default('0') }).optional() }))
    .default([]),
});

/** Sends a client command to an etcd member through its JSON gateway. @throws Error if the request fails */
export async function requestOfEtcd(
  { clientPort }: MemberSetup,
  command: Command,
  signal: AbortSignal,
): Promise<Result> {
  const ask = async (path: string, body: object): Promise<unknown> =>
    JSON.parse(await post(clientPort, `/v3/kv/${path}`, body, signal));
  if (command.type === 'noop') {
    await ask('put', { key: base64('raft-lab'), value: '' });
    return { status: 'done' };
  }
  const key = base64(command.key);
  if (command.type === 'get') {
    const [found] = rangeSchema.parse(await ask('range', { key })).kvs;
    return found === undefined
      ? { status: 'missing' }
      : { status: 'value', value: Buffer.from(found.value, 'base64').toString('utf8') };
  }
  // etcd has no client sessions, so each write creates a unique marker key that makes retries idempotent.
  const mark = base64(`raft-lab/${command.clientId}/${command.sequence}`);
  const change =
    command.type === 'put'
      ? { request_put: { key, value: base64(command.value) } }
      : { request_delete_range: { key } };
  const answer = await ask('txn', {
    compare: [{ key: mark, target: 'CREATE', result: 'EQUAL', create_revision: '0' }],
    success: [{ request_put: { key: mark, value: '' } }, change],
  });
  const deleted = txnSchema.parse(answer).responses[1]?.response_delete_range?.deleted;
  return { status: deleted === '0' ? 'missing' : 'done' };
}

function base64(text: string): string {
  return Buffer.from(text, 'utf8').toString('base64');
}
