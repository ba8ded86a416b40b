/** A job that fails is tried at least this often, and on as many machines, or on all that there are. */
const FEWEST_TRIES = 3;

/** On which machines jobs have failed. One may lack something that others have, so they are to try, too. */
export class Failures {
  /** By the job's id, a name for each time. */
  readonly #machines = new Map<string, string[]>();

  /**
   * A job has failed once more. Was it tried enough?
   *
   * @param able the names of all machines that could try it
   */
  isEnough(job: string, machine: string, able: ReadonlySet<string>): boolean {
    const machines = [...(this.#machines.get(job) ?? []), machine];
    this.#machines.set(job, machines);
    return machines.length >= FEWEST_TRIES && new Set(machines).size >= Math.min(FEWEST_TRIES, able.size);
  }

  forget(job: string): void {
    this.#machines.delete(job);
  }
}
