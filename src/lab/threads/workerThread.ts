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
  openCalls: number;
}

/**
 * A thread for long computations, so that the lab's timers stay on time. `Calls` are the calls of worker.ts that are
 * used. The thread starts with the first call and stays for the next ones. It keeps the process alive only while a call
 * is open. When it dies, its open calls fail and the next call starts a new one.
 */
export class WorkerThread<Calls extends object> {
  readonly #entry: string;
  #running: Running<Calls> | null = null;
  #terminated: Promise<void> = Promise.resolve();

  /** @param entry the built worker.ts */
  constructor(entry: string) {
    this.#entry = entry;
  }

  /** Ends the thread; its open calls fail. A later call starts a new thread, even before the old one has ended. */
  async close(): Promise<void> {
    this.#terminated = Promise.all([this.#terminated, this.#running?.worker.terminate()]).then(
      () => undefined,
    );
    this.#running = null;
    await this.#terminated;
  }

  /** Calls are answered one after another. @throws what the called function throws, but as a plain Error */
  async ask<T>(question: (calls: BirpcReturn<Calls>) => Promise<T>): Promise<T> {
    const running = (this.#running ??= this.#start());
    running.openCalls += 1;
    running.worker.ref();
    try {
      return await question(running.calls);
    } finally {
      running.openCalls -= 1;
      // A terminating thread must keep the process alive, or Node exits with code 13 while `close` is awaited.
      if (running.openCalls === 0 && running === this.#running) running.worker.unref();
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
      if (this.#running?.worker === worker) this.#running = null;
      calls.$close(cause ?? new Error('the thread was terminated'));
    });
    return { worker, calls, openCalls: 0 };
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
