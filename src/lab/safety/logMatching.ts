import type { LogIndex } from '../../shared/basics/ids';
import { evidence, writeOf, writesOf } from './evidence';
import { IndexTable } from './indexTable';
import { isSameEntry, type LogEntry } from './nodeLog';
import type { ViolationList } from './violationList';

interface Copy {
  readonly entry: LogEntry;
  readonly next: Copy | undefined;
}

/**
 * Checks Log Matching: "If two logs contain an entry with the same index and term, then the logs are identical in all
 * entries up through the given index." Overwritten copies are compared too, until old entries are discarded, so it does
 * not matter which was overwritten first. Comparing the command and the term of the previous entry covers the whole
 * prefix, by induction.
 */
export class LogMatching {
  checked = 0;
  readonly #violations: ViolationList;
  readonly #copies = new IndexTable<Copy>();

  constructor(violations: ViolationList) {
    this.#violations = violations;
  }

  add(entry: LogEntry): void {
    if (entry.index <= this.#copies.forgottenTo) return;
    const { node } = entry.writtenBy;
    const first = this.#copies.get(entry.index);
    let compared = 0;
    let conflict: LogEntry | null = null;
    for (let copy = first; copy !== undefined; copy = copy.next) {
      const other = copy.entry;
      if (other.term !== entry.term) continue;
      if (other.writtenBy.node !== node) {
        compared += 1;
        if (other.digest !== entry.digest || differBefore(other, entry)) conflict = other;
      } else if (other.digest === entry.digest && other.previous?.term === entry.previous?.term) return;
    }
    this.#copies.set(entry.index, { entry, next: first });
    this.checked += compared;
    if (conflict !== null) this.#report(conflict, entry);
  }

  /** Each node's first copy of this entry, whether or not it was overwritten later. */
  copiesOf(entry: LogEntry): Map<string, LogEntry> {
    const copies = new Map<string, LogEntry>();
    for (let copy = this.#copies.get(entry.index); copy !== undefined; copy = copy.next)
      if (isSameEntry(copy.entry, entry)) copies.set(copy.entry.writtenBy.node, copy.entry);
    return copies;
  }

  forgetTo(index: LogIndex): void {
    this.#copies.forgetTo(index);
  }

  #report(a: LogEntry, b: LogEntry): void {
    const { index, term } = a;
    const nodes = [a.writtenBy.node, b.writtenBy.node];
    this.#violations.add('logMatching', nodes.toSorted().join(), () => {
      const both = `${nodes.join(' and ')} both have an entry of term ${term} at index ${index}`;
      if (a.digest !== b.digest || a.previous === null || b.previous === null) {
        const events = evidence([writeOf(a), writeOf(b)], index);
        return { text: `${both}, with different commands`, nodes, term, index, events };
      }
      const events = evidence([...writesOf(a.previous, a), ...writesOf(b.previous, b)], index - 1);
      return { text: `${both}, but differ before it, at index ${index - 1}`, nodes, term, index, events };
    });
  }
}

function differBefore(a: LogEntry, b: LogEntry): boolean {
  return a.previous !== null && b.previous !== null && a.previous.term !== b.previous.term;
}
