/**
 * A shared/exclusive lock on the machine. Simulations run concurrently, but a measurement on real nodes runs alone,
 * because other work would delay its timers.
 */
export class MachineUse {
  readonly #simulations = new Set<Promise<unknown>>();
  #measurements: Promise<unknown> = Promise.resolve();
  #measuring = 0;

  async simulate<T>(work: () => Promise<T>): Promise<T> {
    while (this.#measuring > 0) await this.#measurements;
    const working = work();
    this.#simulations.add(working);
    try {
      return await working;
    } finally {
      this.#simulations.delete(working);
    }
  }

  async measure<T>(work: () => Promise<T>): Promise<T> {
    this.#measuring += 1;
    const working = Promise.allSettled([this.#measurements, ...this.#simulations]).then(work);
    this.#measurements = working.catch(() => undefined);
    try {
      return await working;
    } finally {
      this.#measuring -= 1;
    }
  }
}
