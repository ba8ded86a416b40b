import type { Redis } from 'ioredis';
import type { z } from 'zod';
import type { Engine } from '../../shared/experiment/fields';
import { editionId, type Edition } from './edition';

/** Prefix of all Redis keys, including BullMQ's. */
export const PREFIX = 'raft-lab';

/** Returns an engine's queue name. Each engine has its own queue: simulations run in parallel, measurements alone. */
export function queueName(engine: Engine, edition: Edition): string {
  return `${engine}-${editionId(edition)}`;
}

/** Returns the key of the Redis list to which workers append a sweep's results. */
export function answersKey(run: string): string {
  return `${PREFIX}:answers:${run}`;
}

/** Time to live of a sweep's unread results in Redis, s. */
export const ANSWERS_KEPT_S = 3600;

/** A set of JSON records in Redis that expire unless they are renewed periodically. */
export class NoticeBoard {
  readonly #redis: Redis;
  readonly #kind: string;
  readonly #keptS: number;

  /** @param keptS time to live of a record after its last `put`, s */
  constructor(redis: Redis, kind: 'sweeps' | 'workers', keptS: number) {
    this.#redis = redis;
    this.#kind = kind;
    this.#keptS = keptS;
  }

  async put(id: string, notice: object): Promise<void> {
    const text = JSON.stringify(notice);
    await this.#redis.multi().set(this.#key(id), text, 'EX', this.#keptS).sadd(this.#ids, id).exec();
  }

  async remove(id: string): Promise<void> {
    // A full Redis refuses transactions, even those that free memory.
    await Promise.all([this.#redis.del(this.#key(id)), this.#redis.srem(this.#ids, id)]);
  }

  async has(id: string): Promise<boolean> {
    return (await this.#redis.exists(this.#key(id))) === 1;
  }

  /** Returns the record with this id, or null if it has expired or does not match the schema. */
  async read<T>(id: string, schema: z.ZodType<T>): Promise<T | null> {
    return parsed(await this.#redis.get(this.#key(id)), schema);
  }

  /** Returns all unexpired records that match the schema, by id. */
  async all<T>(schema: z.ZodType<T>): Promise<Map<string, T>> {
    const ids = (await this.#redis.smembers(this.#ids)).sort();
    if (ids.length === 0) return new Map();
    const texts = await this.#redis.mget(ids.map((id) => this.#key(id)));
    const gone = ids.filter((_, i) => texts[i] === null);
    if (gone.length > 0) await this.#redis.srem(this.#ids, ...gone);
    return new Map(
      ids.flatMap((id, i) => {
        const notice = parsed(texts[i] ?? null, schema);
        return notice === null ? [] : [[id, notice] as const];
      }),
    );
  }

  get #ids(): string {
    return `${PREFIX}:${this.#kind}`;
  }

  #key(id: string): string {
    return `${PREFIX}:${this.#kind}:${id}`;
  }
}

function parsed<T>(text: string | null, schema: z.ZodType<T>): T | null {
  if (text === null) return null;
  try {
    return schema.safeParse(JSON.parse(text)).data ?? null;
  } catch {
    return null;
  }
}
