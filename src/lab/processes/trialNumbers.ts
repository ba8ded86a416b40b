/** Hands the trials of a run to its clusters, until the run has enough. */
export class TrialNumbers {
  readonly #underWay = new Set<Promise<void>>();
  #next = 0;

  /** @param isEnough by the trials that have finished */
  constructor(
    private readonly most: number,
    private readonly isEnough: () => boolean,
  ) {}

  get areWanted(): boolean {
    return this.#next < this.most && !this.isEnough();
  }

  /**
   * Runs the next trial. Resolves to false when none is wanted.
   *
   * A split vote takes longer, so the trials under way have more than their share of them. They all count, and can make a
   * run less precise than it seemed: a cluster waits for them before it gives up.
   */
  async withNext(run: (trial: number) => Promise<void>): Promise<boolean> {
    while (!this.areWanted) {
      if (this.#next >= this.most || this.#underWay.size === 0) return false;
      await Promise.allSettled(this.#underWay);
    }
    const trial: Promise<void> = run(this.#next++).finally(() => this.#underWay.delete(trial));
    this.#underWay.add(trial);
    await trial;
    return true;
  }
}
