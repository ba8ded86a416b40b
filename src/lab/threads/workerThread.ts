import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { createBirpc, type BirpcReturn } from 'birpc';
import { audience } from '../../shared/basics/audience';

/** The worker thread's implementation of `Calls`. Any handler may be async, for example to import its code lazily. */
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
 * Runs long computations on a worker thread, so that the main thread's timers stay on time. `Calls` is the subset of
 * worker.ts's functions in use. The thread starts on the first call and is reused. It keeps the process alive only
 * while a call is pending. If it dies, pending calls reject and the next call starts a new thread.
 */
export class WorkerThread<Calls extends object> {
  readonly #entry: string;
  #running: Running<Calls> | null = null;
  #terminated: Promise<void> = Promise.resolve();

  /** @param entry path of the compiled worker.ts */
  constructor(entry: string) {
    this.#entry = entry;
  }

  /** Terminates the thread and rejects its pending calls. A later call starts a new thread without waiting. */
  async close(): Promise<void> {
    this.#terminated = Promise.all([this.#terminated, this.#running?.worker.terminate()]).then(
      () => undefined,
    );
    this.#running = null;
    await this.#terminated;
  }

  /** Makes a call on the worker thread, which all calls share. @throws the callee's error, as a plain Error */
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
    const worker = new Worker(this.#entry, { workerData: audience() });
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
 * Returns the path of the compiled worker.ts, or null when running from source. The bundler puts this module in the
 * worker's folder or one level below it.
 */
export function builtWorkerEntry(): string | null {
  const places = ['.', '..'].map((folder) => join(import.meta.dirname, folder, 'worker.js'));
  return places.find((path) => existsSync(path)) ?? null;
}
