/**
 * Selects about one in n items of a stream, using golden-ratio steps. A fixed stride would alias: with 24 followers
 * contacted in turn, every eighth message goes to the same three.
 */
export class EvenSample {
  #offered = 0;

  get offered(): number {
    return this.#offered;
  }

  takes(every: number): boolean {
    return (this.#offered++ * 0.618_033_988_75) % 1 < 1 / every;
  }
}
