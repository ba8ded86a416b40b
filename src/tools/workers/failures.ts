/** Minimum attempts at a failing job, and the minimum number of distinct machines to try it, if there are that many. */
const FEWEST_TRIES = 3;

/** Records the machines on which each job failed. A failure may be specific to one machine, so others must try too. */
export class Failures {
  /** Machine names by job id, one element per failed attempt. */
  readonly #machines = new Map<string, string[]>();

  /**
   * Records a failed attempt and returns true if the job has been tried often enough to give up.
   *
   * @param able the names of all machines that could run the job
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
