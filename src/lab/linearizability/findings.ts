import type { Violation } from '../../shared/safety/violation';
import { Budget } from './budget';
import type { ClientRecord } from './clientRecord';
import { violationOf } from './evidence';
import { KeyCheck } from './keyCheck';
import type { Timeline } from './timeline';

const MAX_LISTED = 20;
/** Search steps allowed for minimising the evidence of each violation after the first. */
const EVIDENCE_BUDGET = 100_000;

export class Findings {
  readonly violations: Violation[] = [];
  violationCount = 0;
  checked = 0;
  undecided = 0;
  readonly budget: Budget;
  readonly #firstEvidenceBudget: number;

  /** @param steps search budget for hard parts of the history; a few million steps take one second */
  constructor(steps: number) {
    this.budget = new Budget(steps);
    this.#firstEvidenceBudget = Math.max(EVIDENCE_BUDGET, steps / 10);
  }

  /** Creates the check for one key. @param isByTime whether to order evidence by `atMs` instead of by arrival */
  newCheck(key: string, timeline: Timeline<ClientRecord>, isByTime = false): KeyCheck<ClientRecord> {
    return new KeyCheck(timeline, this.budget, {
      counted: (checked, undecided) => {
        this.checked += checked;
        this.undecided += undecided;
      },
      violated: (proof) => {
        this.violationCount += 1;
        if (this.violations.length === MAX_LISTED) return;
        const budget = new Budget(this.violationCount === 1 ? this.#firstEvidenceBudget : EVIDENCE_BUDGET);
        this.violations.push(violationOf(proof, { key, timeline, isByTime, budget }));
      },
    });
  }
}
