import { isIP } from 'node:net';
import { Redis, type RedisOptions } from 'ioredis';
import { flagHint } from '../../shared/basics/audience';
import { LabError, messageOf } from '../../shared/basics/errors';
import { queueInWords, type QueueAddress } from '../../shared/sweep/queueAddress';
import { readCaFile } from '../../lab/basics/caFile';
import { QueueConnection } from './queueConnection';
import { isFull, MAKE_ROOM, QUEUE_IS_FULL } from './queueMemory';

const CONNECT_MS = 10_000;
/** Socket timeout, ms. A working connection gets a reply every few seconds, so one this silent counts as dead. */
const SILENT_MS = 20_000;
/** Maximum delay between reconnection attempts, ms. The delay grows by 100 ms per attempt. */
const LONGEST_PAUSE_MS = 2000;
/** Minimum Redis version as [major, minor]: the oldest that BullMQ recommends. */
const OLDEST_REDIS = [6, 2] as const;

/** A connection to the Redis server that distributes sweeps to workers. */
export interface SweepQueue {
  readonly address: QueueAddress;
  readonly redis: Redis;
}

/**
 * Connects to a queue's Redis server. After the first success, the client reconnects indefinitely and resends the
 * commands that were pending.
 *
 * @param caFile PEM certificates to trust instead of the default ones
 * @throws LabError `io` if the server is unreachable, rejects the password, is not Redis or is out of memory;
 * `unsupported` if it is too old; `bad-file` or `bad-argument` for an unusable CA file
 */
export async function connectQueue(address: QueueAddress, caFile?: string): Promise<SweepQueue> {
  if (caFile !== undefined && !address.tls) {
    throw new LabError('bad-argument', 'A CA file needs a queue with TLS: use rediss://, not redis://.');
  }
  const options = optionsOf(address, caFile === undefined ? undefined : readCaFile(caFile));
  await requireRedis(address, options);
  const redis = new QueueConnection({
    ...options,
    maxRetriesPerRequest: null,
    socketTimeout: SILENT_MS,
    retryStrategy: (attempt) => Math.min(attempt * 100, LONGEST_PAUSE_MS),
  });
  return { address, redis };
}

/**
 * Reports through `say` when the connection to the queue is lost and when it is restored.
 *
 * @param signal aborted on a deliberate disconnect, which is not reported
 */
export function sayWhenAway(redis: Redis, signal: AbortSignal, say: (text: string) => void): void {
  let isAway = false;
  redis.on('close', () => {
    if (!isAway && !signal.aborted) say('The queue cannot be reached: retrying.');
    isAway = true;
  });
  redis.on('ready', () => {
    if (isAway) say('The queue is reachable again.');
    isAway = false;
  });
}

function optionsOf(
  { host, port, tls, username, password, database }: QueueAddress,
  ca?: string[],
): RedisOptions {
  return {
    host,
    port,
    db: database,
    connectTimeout: CONNECT_MS,
    ...(username !== null && { username }),
    ...(password !== null && { password }),
    // Node sends no SNI by itself, and RFC 6066 forbids it for IP addresses.
    ...(tls && { tls: { ca, ...(isIP(host) === 0 && { servername: host }) } }),
  };
}

async function requireRedis(address: QueueAddress, options: RedisOptions): Promise<void> {
  const probe = new Redis({
    ...options,
    lazyConnect: true,
    enableOfflineQueue: false,
    maxRetriesPerRequest: 0,
    commandTimeout: CONNECT_MS,
    retryStrategy: () => null,
  });
  let cause: unknown = null;
  probe.on('error', (error) => (cause ??= error));
  try {
    await probe.connect();
    requireVersion(await probe.info('server'));
    if (await isFull(probe))
      throw new LabError('io', `${QUEUE_IS_FULL}: ${MAKE_ROOM} at ${queueInWords(address)}.`);
  } catch (error) {
    if (error instanceof LabError) throw error;
    throw noQueue(address, messageOf(cause ?? error));
  } finally {
    probe.disconnect();
  }
}

function noQueue(address: QueueAddress, reason: string): LabError {
  const queue = queueInWords(address);
  if (/does not match certificate/i.test(reason)) {
    return new LabError('io', `The certificate of ${queue} is for another host (${reason.trim()}).`);
  }
  if (/certificate/i.test(reason)) {
    return new LabError(
      'io',
      `The certificate of ${queue} is not trusted here (${reason}): provide the CA file that signed it${flagHint('--cacert')}.`,
    );
  }
  if (/^(NOAUTH|WRONGPASS)\b/.test(reason)) {
    const problem = address.password === null ? 'requires a password' : 'rejected the password';
    return new LabError(
      'io',
      `The queue at ${queue} ${problem}: use ${queue.replace('//', '//:PASSWORD@')}, or set RAFT_LAB_QUEUE_PASSWORD.`,
    );
  }
  return new LabError(
    'io',
    `There is no queue at ${queue} (${reason}): start redis-server there, or use another address.`,
  );
}

/** @throws LabError `unsupported` if the server's INFO output shows an unknown or too old Redis version */
function requireVersion(info: string): void {
  const version = /^(?:valkey|redis)_version:(\d+)\.(\d+)/m.exec(info);
  const [major, minor] = [Number(version?.[1]), Number(version?.[2])];
  const [oldest, oldestMinor] = OLDEST_REDIS;
  if (major > oldest || (major === oldest && minor >= oldestMinor)) return;
  throw new LabError(
    'unsupported',
    `The queue’s Redis is ${version === null ? 'of an unknown version' : `version ${major}.${minor}`}: Raft Lab needs ${OLDEST_REDIS.join('.')} or newer.`,
  );
}
