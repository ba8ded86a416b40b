/** Capacity of a chunk of samples. A full chunk is split in two. */
const CHUNK = 256;

interface Chunk {
  readonly values: Float64Array;
  size: number;
  /** Length of the chunk's sorted prefix. Later values are in insertion order. */
  sorted: number;
}

/**
 * A sorted collection of numbers, stored in ordered chunks that are each sorted only when read or split. Adding a
 * number rarely moves others, and the k-th smallest is found by walking the chunks, so a long run's quantiles can be
 * read every frame.
 */
export class SortedSamples {
  readonly #chunks: Chunk[] = [];
  /** The greatest sample of each chunk except the last, so that a search need not read the chunks. */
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

  /** Returns the sample with this rank (0 is the smallest), or undefined if the rank is out of range. */
  at(rank: number): number | undefined {
    let before = 0;
    for (const chunk of this.#chunks) {
      if (rank < before + chunk.size) return sortedValues(chunk)[rank - before];
      before += chunk.size;
    }
    return undefined;
  }

  toArray(): Float64Array {
    const all = new Float64Array(this.#size);
    let filled = 0;
    for (const chunk of this.#chunks) {
      all.set(sortedValues(chunk).subarray(0, chunk.size), filled);
      filled += chunk.size;
    }
    return all;
  }

  /** Returns the index of the first chunk whose greatest sample is at least `value`, or else of the last chunk. */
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

/** Splits a full chunk: leaves the lower half in it, and returns the upper half as a new chunk. */
function halve(chunk: Chunk): Chunk {
  const kept = CHUNK / 2;
  const values = new Float64Array(CHUNK);
  values.set(sortedValues(chunk).subarray(kept, chunk.size));
  const upper = { values, size: chunk.size - kept, sorted: chunk.size - kept };
  chunk.size = kept;
  chunk.sorted = kept;
  return upper;
}
