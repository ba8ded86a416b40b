/** Samples in one chunk, at most; a full one is halved. */
const CHUNK = 256;

interface Chunk {
  readonly values: Float64Array;
  size: number;
  /** The values before this index are ascending; later ones are in the order in which they came. */
  sorted: number;
}

/**
 * Numbers in ascending chunks, each sorted only when it is read or halved: adding one moves no others, and the
 * k-th smallest is found by walking over chunks. Lets the quantiles of a long run be read on every frame.
 */
export class SortedSamples {
  readonly #chunks: Chunk[] = [];
  /** The greatest sample of each chunk but the last, so that a search touches no chunk. */
  readonly #bounds: number[] = [];
  #size = 0;
  #sum = 0;

  get size(): number {
    return this.#size;
  }

  /** Arithmetic mean; null when there are no samples. */
  get mean(): number | null {
    return this.#size === 0 ? null : this.#sum / this.#size;
  }

  /** @param value any number but NaN */
  add(value: number): void {
    const at = this.#chunkFor(value);
    const chunk = this.#chunks[at] ?? this.#firstChunk();
    chunk.values[chunk.size++] = value;
    if (chunk.size === CHUNK) {
      this.#chunks.splice(at + 1, 0, halve(chunk));
      this.#bounds.splice(at, 0, chunk.values[chunk.size - 1] ?? Infinity);
    }
    this.#size += 1;
    this.#sum += value;
  }

  /** The sample of this rank, 0 for the smallest; undefined where there is none. */
  at(rank: number): number | undefined {
    let before = 0;
    for (const chunk of this.#chunks) {
      if (rank < before + chunk.size) return sortedValues(chunk)[rank - before];
      before += chunk.size;
    }
    return undefined;
  }

  /** All samples, ascending. */
  toArray(): Float64Array {
    const all = new Float64Array(this.#size);
    let filled = 0;
    for (const chunk of this.#chunks) {
      all.set(sortedValues(chunk).subarray(0, chunk.size), filled);
      filled += chunk.size;
    }
    return all;
  }

  /** The first chunk whose greatest sample is not below `value`, else the last. */
  #chunkFor(value: number): number {
    let low = 0;
    let high = this.#bounds.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#bounds[middle] ?? Infinity) < value) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #firstChunk(): Chunk {
    const chunk = { values: new Float64Array(CHUNK), size: 0, sorted: 0 };
    this.#chunks.push(chunk);
    return chunk;
  }
}

function sortedValues(chunk: Chunk): Float64Array {
  if (chunk.sorted < chunk.size) chunk.values.subarray(0, chunk.size).sort();
  chunk.sorted = chunk.size;
  return chunk.values;
}

/** Keeps the lower half and returns the upper. */
function halve(chunk: Chunk): Chunk {
  const kept = CHUNK / 2;
  const values = new Float64Array(CHUNK);
  values.set(sortedValues(chunk).subarray(kept, chunk.size));
  const upper = { values, size: chunk.size - kept, sorted: chunk.size - kept };
  chunk.size = kept;
  chunk.sorted = kept;
  return upper;
}
