import { Redis, type RedisOptions } from 'ioredis';

/** Time that Redis has to answer once the user has asked to stop, ms. */
const LAST_ANSWER_MS = 2000;

/**
 * A Redis connection that owns its duplicates. BullMQ duplicates a connection for blocking reads, and while Redis is
 * unreachable it can leave the duplicate reconnecting after it has closed.
 */
export class QueueConnection extends Redis {
  readonly #duplicates: Pick<Redis, 'disconnect'>[] = [];

  constructor(options: Omit<RedisOptions, 'replyMapping'>) {
    super({ ...options, disconnectTimeout: 0 });
    // Without a listener, ioredis prints a stack trace for every failed attempt to reconnect.
    this.on('error', () => undefined);
  }

  override duplicate<Override extends Partial<RedisOptions> | undefined>(override?: Override) {
    const duplicate = super.duplicate(override);
    this.#duplicates.push(duplicate.on('error', () => undefined));
    return duplicate;
  }

  override disconnect(reconnect = false): void {
    if (!reconnect) for (const duplicate of this.#duplicates) duplicate.disconnect();
    super.disconnect(reconnect);
  }
}

/** Disconnects unless Redis answers promptly, so that pending commands fail instead of delaying a shutdown. */
export async function disconnectIfSilent(redis: Redis): Promise<void> {
  let isPending = true;
  const timer = setTimeout(
    // After a stall of this process, timers fire before the answer that has arrived meanwhile is read.
    () =>
      setImmediate(() => {
        if (isPending) redis.disconnect();
      }),
    redis.status === 'ready' ? LAST_ANSWER_MS : 0,
  );
  await redis.ping().catch(() => undefined);
  isPending = false;
  clearTimeout(timer);
}
