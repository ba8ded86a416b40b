interface QueueOptions {
  /** After a failure, later tasks do not run, and they and `drained` reject with that error. For appending to a file. */
  readonly stopsOnError?: boolean;
}

/** Runs tasks one at a time, in the order of the calls. By default, a failure reaches only its task's caller. */
export class SerialQueue {
  #tail: Promise<void> = Promise.resolve();
  #pending = 0;

  constructor(private readonly options: QueueOptions = {}) {}

  get isIdle(): boolean {
    return this.#pending === 0;
  }

  /** The task never starts synchronously. A task that awaits its own queue deadlocks. */
  async run<T>(task: () => Promise<T>): Promise<T> {
    const done = this.#tail.then(task);
    this.#tail = done.then(ignore, this.options.stopsOnError === true ? null : ignore);
    // The caller gets the error, so the tail must not count as an unhandled rejection.
    this.#tail.catch(ignore);
    this.#pending += 1;
    try {
      return await done;
    } finally {
      this.#pending -= 1;
    }
  }

  /** Waits for the tasks that have been queued so far. */
  drained(): Promise<void> {
    return this.#tail;
  }
}

const ignore = (): void => undefined;
