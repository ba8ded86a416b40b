import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { createBirpc, type BirpcReturn } from 'birpc';

/** The thread's side of `Calls`. An answer may load its code first. */
export type ThreadAnswers<Calls> = {
  [Name in keyof Calls]: Calls[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>> | Result
    : never;
};

interface Running<Calls extends object> {
  readonly worker: Worker;
  readonly calls: BirpcReturn<Calls>;
}

/**
 * A thread for long computations, so that the lab's timers stay on time. `Calls` are the calls of worker.ts that are
 * used. The thread starts with the first call and stays for the next ones. It keeps the process alive only while a call
 * is open. When it dies, its open calls fail and the next call starts a new one.
 */
export class WorkerThread<Calls extends object> {
  readonly #entry: string;
  #running: Running<Calls> | null = null;
  #open = 0;

  /** @param entry the built worker.ts */
  constructor(entry: string) {
    this.#entry = entry;
  }

  /** Ends the thread; its open calls fail. */
  async close(): Promise<void> {
    await this.#running?.worker.terminate();
  }

  /** Calls are answered one after another. @throws what the called function throws, but as a plain Error */
  async ask<T>(question: (calls: BirpcReturn<Calls>) => Promise<T>): Promise<T> {
    const { worker, calls } = (this.#running ??= this.#start());
    this.#open += 1;
    worker.ref();
    try {
      return await question(calls);
    } finally {
      this.#open -= 1;
      if (this.#open === 0) worker.unref();
    }
  }

  #start(): Running<Calls> {
    const worker = new Worker(this.#entry);
    const calls = createBirpc<Calls>(
      {},
      {
        post: (data) => {
          worker.postMessage(data);
        },
        on: (listener) => worker.on('message', listener),
        timeout: -1,
      },
    );
    let cause: Error | undefined;
    worker.on('error', (error) => {
      cause = error instanceof Error ? error : new Error(String(error));
    });
    worker.once('exit', () => {
      this.#running = null;
      calls.$close(cause ?? new Error('the thread was terminated'));
    });
    return { worker, calls };
  }
}

/**
 * The path of the built worker.ts; null where the lab runs from source. The bundler puts this module beside the worker,
 * or one folder below it.
 */
export function builtWorkerEntry(): string | null {
  const places = ['.', '..'].map((folder) => join(import.meta.dirname, folder, 'worker.js'));
  return places.find((path) => existsSync(path)) ?? null;
}
