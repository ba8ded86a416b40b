export class TrialNumbers {
  readonly #underWay = new Set<Promise<void>>();
  #next = 0;

  constructor(
    private readonly most: number,
    private readonly isEnough: (started: number) => boolean,
  ) {}

  get areWanted(): boolean {
    return this.#next < this.most && !this.isEnough(this.#next);
  }

  /**
   * Runs the next trial, or resolves to false if no more are needed. Before ending early, waits for the trials in
   * flight. Split votes take longer and so are over-represented among those trials, whose results can make the run less
   * precise than it seemed.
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
