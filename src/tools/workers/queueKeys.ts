import type { Redis } from 'ioredis';
import type { z } from 'zod';
import type { Engine } from '../../shared/experiment/experiment';
import { editionId, type Edition } from './edition';

/** Where things are in Redis. BullMQ's own keys begin the same. */
export const PREFIX = 'raft-lab';

/** Each engine has a queue of its own, as a machine simulates much at once and measures alone. */
export function queueName(engine: Engine, edition: Edition): string {
  return `${engine}-${editionId(edition)}`;
}

/** What workers have done of a sweep, a list. */
export function answersKey(run: string): string {
  return `${PREFIX}:answers:${run}`;
}

/** Answers that nobody takes any more go after this time, s. */
export const ANSWERS_KEPT_S = 3600;

/** Things that are renewed again and again, and are gone when they are not. */
export class NoticeBoard {
  readonly #redis: Redis;
  readonly #kind: string;
  readonly #keptS: number;

  /** @param keptS a notice is gone so long after it was renewed last, s */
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

  /** Null when it is gone, or is nothing that the schema takes. */
  async read<T>(id: string, schema: z.ZodType<T>): Promise<T | null> {
    return parsed(await this.#redis.get(this.#key(id)), schema);
  }

  /** All that are there and that the schema takes, by id. */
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
