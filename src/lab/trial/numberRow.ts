/** This file writes and reads a growable sequence of numbers, one number at a time. */

const FIRST_CAPACITY = 1024;

export class RowWriter {
  #numbers = new Float64Array(FIRST_CAPACITY);
  #length = 0;

  add(number: number): void {
    if (this.#length === this.#numbers.length) this.#grow();
    this.#numbers[this.#length++] = number;
  }

  /** Returns a copy of the numbers written. A view would carry the unused capacity along to another thread. */
  numbers(): Float64Array {
    return this.#numbers.slice(0, this.#length);
  }

  #grow(): void {
    const numbers = new Float64Array(2 * this.#length);
    numbers.set(this.#numbers);
    this.#numbers = numbers;
  }
}

export class RowReader {
  readonly #numbers: Float64Array;
  #at = 0;

  constructor(numbers: Float64Array) {
    this.#numbers = numbers;
  }

  /** Returns the next number. @throws Error if all numbers have been read */
  next(): number {
    const number = this.#numbers[this.#at++];
    if (number === undefined) throw new Error('packed trials end in the middle of one');
    return number;
  }

  times<T>(count: number, read: () => T): T[] {
    const values: T[] = [];
    for (let i = 0; i < count; i++) values.push(read());
    return values;
  }
}
