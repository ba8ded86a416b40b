import { inSeries } from '../../shared/basics/format';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { SafetyReport } from '../../shared/safety/safetyReport';
import type { Violation } from '../../shared/safety/violation';
import { CutLine, type BadLine } from './traceParser';

/** What a file has shown of its client events' times. */
interface FileTimes {
  latestMs: number;
  hasUntimed: boolean;
  runsBackwards: boolean;
}

/**
 * Tracks up to which time the client events of a trace are complete. When a file breaks off, a write that is missing
 * from it may explain a read elsewhere, so only violations before that time are proven.
 */
export class ClientCoverage {
  readonly #files = new Map<string, FileTimes>();
  /** The files from which client events may be missing. */
  readonly #broken: string[] = [];
  /** Events at this time and later may be missing. */
  #horizonMs = Infinity;
  /** Events of any time may be missing. */
  #isUnbounded = false;
  /** An event may be missing that belongs before others of its own file. */
  #hasGap = false;
  #hasSkipped = false;

  /** Whether to leave this event unchecked, because it is past the point where a file broke off. */
  skips(event: ClientEvent, file: string): boolean {
    const isPast = event.atMs === undefined ? this.#hasSkipped : event.atMs > this.#horizonMs;
    if (!isPast) return false;
    this.#hasSkipped = true;
    this.saw(event, file);
    return true;
  }

  saw({ atMs }: ClientEvent, file: string): void {
    let times = this.#files.get(file);
    if (times === undefined) {
      times = { latestMs: -Infinity, hasUntimed: false, runsBackwards: false };
      this.#files.set(file, times);
    }
    if (atMs === undefined) times.hasUntimed = true;
    else if (atMs < times.latestMs) times.runsBackwards = true;
    else times.latestMs = atMs;
  }

  /** The event is impossible, and was not checked. */
  rejected({ atMs }: ClientEvent, file: string): void {
    if (atMs === undefined || atMs >= (this.#files.get(file)?.latestMs ?? -Infinity)) return;
    this.#hasGap = true;
    this.#horizonMs = Math.min(this.#horizonMs, atMs);
  }

  /** @param hasNodes the file had events of nodes */
  broke(file: string, failure: BadLine, hasNodes: boolean): void {
    const times = this.#files.get(file);
    if (times === undefined && failure instanceof CutLine && isOfNode(failure.fragment, hasNodes)) return;
    this.#broken.push(file);
    this.#hasGap ||= times?.runsBackwards === true;
    if (times === undefined || times.runsBackwards || times.hasUntimed) this.#isUnbounded = true;
    else this.#horizonMs = Math.min(this.#horizonMs, times.latestMs);
  }

  /** The report without what missing events may explain, and the warnings that go with it. */
  limit(report: SafetyReport): { readonly report: SafetyReport; readonly warnings: readonly string[] } {
    const untimed = [...this.#files].flatMap(([file, { hasUntimed }]) => (hasUntimed ? [file] : []));
    const warnings =
      this.#files.size > 1 && untimed.length > 0
        ? [
            `Client events come from several files, and some in ${inSeries(untimed)} have no atMs. Their order across files is unknown, so a stale read may go unnoticed.`,
          ]
        : [];
    // The beginning of a single file that is in order is a complete history.
    const isPrefix = new Set([...this.#files.keys(), ...this.#broken]).size === 1 && !this.#hasGap;
    if (this.#broken.length === 0 || this.#files.size === 0 || isPrefix) return { report, warnings };

    const horizonMs = this.#isUnbounded || untimed.length > 0 ? -Infinity : this.#horizonMs;
    const violations = report.violations.filter((violation) => isProven(violation, horizonMs));
    // Those that are not listed cannot be placed in time.
    const unproven =
      (report.occurrences.linearizability ?? 0) -
      violations.filter(({ property }) => property === 'linearizability').length;
    const proven = { ...report, violations, violationCount: report.violationCount - unproven };
    const missing = `Client events may be missing from ${inSeries(this.#broken)}`;
    if (horizonMs > -Infinity) {
      warnings.push(`${missing}, so linearizability is checked only before atMs ${horizonMs}.`);
      return { report: proven, warnings };
    }
    if (violations.length === report.violations.length && !this.#hasSkipped) return { report, warnings };
    warnings.push(`${missing}. They may explain what other clients saw, so linearizability is not checked.`);
    return {
      report: { ...proven, checked: { ...report.checked, linearizability: 0 } },
      warnings,
    };
  }
}

/** A cut file without client events is taken for a node's own, unless its last line says otherwise. */
function isOfNode(fragment: string, hasNodes: boolean): boolean {
  if (/"(?:client|call|answ|refu|gave|oper)/.test(fragment)) return false;
  return hasNodes || fragment.includes('"node"');
}

function isProven({ property, events }: Violation, horizonMs: number): boolean {
  return property !== 'linearizability' || events.every(({ atMs = -Infinity }) => atMs < horizonMs);
}
