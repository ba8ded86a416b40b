import { inSeries } from '../../shared/basics/format';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { SafetyReport } from '../../shared/safety/safetyReport';
import type { Violation } from '../../shared/safety/violation';
import { CutLine, type BadLine } from './traceParser';

/** Summary of the timestamps of the client events read so far from one file. */
interface FileTimes {
  latestMs: number;
  hasUntimed: boolean;
  runsBackwards: boolean;
}

/**
 * Tracks the time up to which a trace's client events are complete. A write missing from a truncated file may explain a
 * read in another file, so only violations before that time are proven.
 */
export class ClientCoverage {
  readonly #files = new Map<string, FileTimes>();
  /** The files from which client events may be missing. */
  readonly #broken: string[] = [];
  /** Earliest trace time at which client events may be missing. */
  #horizonMs = Infinity;
  /** True if client events may be missing at any time, so that no part of the history is known to be complete. */
  #isUnbounded = false;
  /** True if a missing event may be earlier than events already read from the same file. */
  #hasGap = false;
  #hasSkipped = false;

  /** Whether to leave the event unchecked because it is later than the point where some file was truncated. */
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

  /** Records that a client event was left unchecked because it is inconsistent with earlier events. */
  rejected({ atMs }: ClientEvent, file: string): void {
    if (atMs === undefined || atMs >= (this.#files.get(file)?.latestMs ?? -Infinity)) return;
    this.#hasGap = true;
    this.#horizonMs = Math.min(this.#horizonMs, atMs);
  }

  /**
   * Records that reading a file stopped at a bad or truncated line.
   *
   * @param hasNodes whether the file contained node events
   */
  broke(file: string, failure: BadLine, hasNodes: boolean): void {
    const times = this.#files.get(file);
    if (times === undefined && failure instanceof CutLine && isOfNode(failure.fragment, hasNodes)) return;
    this.#broken.push(file);
    this.#hasGap ||= times?.runsBackwards === true;
    if (times === undefined || times.runsBackwards || times.hasUntimed) this.#isUnbounded = true;
    else this.#horizonMs = Math.min(this.#horizonMs, times.latestMs);
  }

  /** Returns the report without the violations that missing client events may explain, plus warnings about the gaps. */
  limit(report: SafetyReport): { readonly report: SafetyReport; readonly warnings: readonly string[] } {
    const untimed = [...this.#files].flatMap(([file, { hasUntimed }]) => (hasUntimed ? [file] : []));
    const warnings =
      this.#files.size > 1 && untimed.length > 0
        ? [
            `Client events come from several files, and some in ${inSeries(untimed)} have no atMs. Their order across files is unknown, so a stale read may go unnoticed.`,
          ]
        : [];
    // A prefix of a single time-ordered file is itself a complete history.
    const isPrefix = new Set([...this.#files.keys(), ...this.#broken]).size === 1 && !this.#hasGap;
    if (this.#broken.length === 0 || this.#files.size === 0 || isPrefix) return { report, warnings };

    const horizonMs = this.#isUnbounded || untimed.length > 0 ? -Infinity : this.#horizonMs;
    const violations = report.violations.filter((violation) => isProven(violation, horizonMs));
    // Violations that were counted but not listed have no timestamps, so they also count as unproven.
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

/** Whether a truncated file without client events holds only node events, judging also by its partial last line. */
function isOfNode(fragment: string, hasNodes: boolean): boolean {
  if (/"(?:client|call|answ|refu|gave|oper)/.test(fragment)) return false;
  return hasNodes || fragment.includes('"node"');
}

function isProven({ property, events }: Violation, horizonMs: number): boolean {
  return property !== 'linearizability' || events.every(({ atMs = -Infinity }) => atMs < horizonMs);
}
