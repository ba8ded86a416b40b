import { LabError } from '../../shared/basics/errors';
import { inSeries, plural } from '../../shared/basics/format';
import { resultsOf, type PropertyResult, type SafetyReport } from '../../shared/safety/safetyReport';
import type { CheckedTrace } from '../../shared/safety/traceView';
import { PROPERTIES } from '../../shared/safety/violation';
import type { ClientCoverage } from './clientCoverage';
import type { Participants } from './participants';
import { CutLine, WrongModel } from './traceParser';
import type { TraceReader } from './traceReader';

interface Reading {
  readonly readers: readonly TraceReader[];
  readonly participants: Participants;
  readonly coverage: ClientCoverage;
  readonly truncatedNodes: readonly string[];
  readonly report: SafetyReport;
}

/**
 * Builds the final verdicts and warnings of a trace, allowing for parts that could not be read.
 * @throws LabError `bad-file` if nothing can be checked, for a `WrongModel` error, or for another invalid line if no
 * violation is proven. A truncated last line causes only a warning.
 */
export function conclude(reading: Reading): CheckedTrace {
  const { readers, participants, coverage, truncatedNodes } = reading;
  const { cuts, errors } = failuresOf(readers);
  const { report, warnings: gaps } = coverage.limit(reading.report);
  const error = errors.length === 0 ? null : errors.join('\n');
  const isMisread = readers.some(({ failure }) => failure instanceof WrongModel);
  if (error !== null && (isMisread || report.violations.length === 0)) throw new LabError('bad-file', error);

  const { events, nodes, clients } = participants;
  const isHistory = readers.length > 0 && readers.every((reader) => reader.isHistory);
  const isEmpty = resultsOf(reading.report).every(({ verdict }) => verdict === 'unchecked');
  if (isEmpty && (!isHistory || (events === 0 && cuts.length > 0))) {
    const nothing = `Nothing here can be checked: ${plural(events, 'event')}, but no vote, leader, entry in two logs or client response among them.`;
    throw new LabError('bad-file', [nothing, ...cuts].join('\n'));
  }

  const results = resultsOf(report).map((result): PropertyResult => {
    if (isEmpty && result.property === 'linearizability') return { ...result, verdict: 'holds' };
    const isUnfounded = error !== null && result.verdict === 'holds';
    return isUnfounded ? { ...result, verdict: 'unchecked', checked: 0 } : result;
  });
  const warnings = [
    ...(error === null ? [] : ['The trace has an error. The results cover only the events before it.']),
    ...cuts,
    ...readers.flatMap((reader) => reader.warnings),
    ...gaps,
    ...incompleteInWords(report),
    ...unlistedInWords(report),
    ...(isEmpty ? ['No operation in this history succeeded, so it is trivially linearizable.'] : []),
  ];
  return {
    files: readers.map(({ name }) => name),
    isHistory,
    events,
    nodes: [...nodes],
    clients: clients.size,
    report,
    results,
    warnings,
    isCut: cuts.length > 0,
    truncatedNodes,
    error,
  };
}

function incompleteInWords({ incomplete, violations }: SafetyReport): string[] {
  const open = incomplete.filter((name) => !violations.some(({ property }) => property === name));
  if (open.length === 0) return [];
  const names = inSeries(open.map((property) => PROPERTIES[property].name));
  return [
    `${names} could not be decided: the events that would decide it are missing or too far apart. See “Safety checks” in the manual (F1 in the app).`,
  ];
}

function unlistedInWords({ violations, violationCount }: SafetyReport): string[] {
  return violationCount > violations.length
    ? [`Only ${violations.length} of ${plural(violationCount, 'violation')} are listed.`]
    : [];
}

function failuresOf(readers: readonly TraceReader[]): { cuts: string[]; errors: string[] } {
  const cuts: string[] = [];
  const errors: string[] = [];
  for (const { name, failure } of readers) {
    if (failure === null) continue;
    (failure instanceof CutLine ? cuts : errors).push(`${name}, line ${failure.line}: ${failure.message}.`);
  }
  return { cuts, errors };
}
