import type { SafetyProperty, Violation } from '../../shared/safety/violation';
import { forgetOldest } from './serverRecord';

/** Cap on listed violations, as one defect can cause many. Beyond it, only each property's first is listed. */
const MAX_LISTED = 20;
/** Maximum number of violation keys remembered for deduplication. */
const MAX_KNOWN = 100_000;

/** Collects violations of Raft's safety properties. The list is capped, but the counts are not. */
export class ViolationList {
  readonly #listed: Violation[] = [];
  readonly #known = new Set<string>();
  readonly #occurrences: Partial<Record<SafetyProperty, number>> = {};
  #count = 0;

  /** The listed violations, in order of discovery. The array is append-only. */
  get listed(): readonly Violation[] {
    return this.#listed;
  }

  /** Number of distinct violations, including those omitted from the capped list. */
  get count(): number {
    return this.#count;
  }

  /** Number of violations per property, including repeats of the same violation. */
  get occurrences(): Partial<Record<SafetyProperty, number>> {
    return { ...this.#occurrences };
  }

  /**
   * Records a violation.
   *
   * @param key deduplication key, equal for repeats such as further entries of a diverged log
   * @param describe builds the details; called only if the violation is listed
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
