import { SerialQueue } from '../../shared/basics/serialQueue';

/**
 * A shared/exclusive lock on the machine. Simulations run concurrently, but a measurement on real nodes runs alone,
 * because other work would delay its timers.
 */
export class MachineUse {
  readonly #simulations = new Set<Promise<unknown>>();
  readonly #measurements = new SerialQueue();

  async simulate<T>(work: () => Promise<T>): Promise<T> {
    while (!this.#measurements.isIdle) await this.#measurements.drained();
    const working = work();
    this.#simulations.add(working);
    try {
      return await working;
    } finally {
      this.#simulations.delete(working);
    }
  }

  measure<T>(work: () => Promise<T>): Promise<T> {
    return this.#measurements.run(() => Promise.allSettled(this.#simulations).then(work));
  }
}
