import type { SafetyProperty, Violation } from '../../shared/safety/violation';
import { forgetOldest } from './serverRecord';

/** One defect shows in many places. Beyond this many, only the first violation of each property is listed. */
const MAX_LISTED = 20;
/** Violations that are remembered to recognize their repetitions. */
const MAX_KNOWN = 100_000;

/** The violations of Raft's properties. The list is capped, the counts are not. */
export class ViolationList {
  readonly #listed: Violation[] = [];
  readonly #known = new Set<string>();
  readonly #occurrences: Partial<Record<SafetyProperty, number>> = {};
  #count = 0;

  /** Append-only, in order of discovery. */
  get listed(): readonly Violation[] {
    return this.#listed;
  }

  /** Distinct violations, listed or not. */
  get count(): number {
    return this.#count;
  }

  /** Includes repetitions. */
  get occurrences(): Partial<Record<SafetyProperty, number>> {
    return { ...this.#occurrences };
  }

  /**
   * @param key the same for repetitions of a violation, such as further entries of a log that has diverged
   * @param describe called only if the violation is listed
   */
  add(property: SafetyProperty, key: string, describe: () => Omit<Violation, 'property'>): void {
    const before = this.#occurrences[property] ?? 0;
    this.#occurrences[property] = before + 1;
    const id = `${property} ${key}`;
    if (this.#known.has(id)) return;
    this.#known.add(id);
    forgetOldest(this.#known, MAX_KNOWN);
    this.#count += 1;
    if (before === 0 || this.#listed.length < MAX_LISTED) this.#listed.push({ property, ...describe() });
  }
}
