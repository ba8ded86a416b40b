import colors from 'picocolors';
import { plural } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import { eventInWords, originInWords, undecidedInWords } from '../../../shared/safety/eventWords';
import { VERDICT_WORDS, type SafetyVerdict } from '../../../shared/safety/safetyReport';
import { shownResults } from '../../../shared/safety/shownResults';
import { asTrace } from '../../../shared/safety/traceFormat';
import type { CheckedTrace, TraceEvent } from '../../../shared/safety/traceView';
import { PROPERTIES, type Violation } from '../../../shared/safety/violation';
import { operationTimeline } from './operationTimeline';
import { row } from '../../../terminal/io/rows';

const VERDICT_WIDTH = 18;
/** Longer lists are cut: `--json` has all of them. */
const MAX_EVENTS = 12;

const COLOURS: Readonly<Record<SafetyVerdict, (text: string) => string>> = {
  holds: colors.green,
  violated: colors.red,
  tooLong: colors.yellow,
  unchecked: colors.dim,
};

/** Each property with its verdict, then the warnings, then the violations with the events that show them. */
export function traceAsText(trace: CheckedTrace): string {
  const { report, isHistory } = trace;
  const clients = plural(trace.clients, 'client');
  const who = isHistory
    ? `${clients} in a Jepsen history`
    : `${plural(trace.nodes.length, 'node')} and ${clients}`;
  const table = shownResults(trace).map(({ property, verdict, checked }) =>
    row(
      PROPERTIES[property].name,
      COLOURS[verdict](VERDICT_WORDS[verdict].padEnd(VERDICT_WIDTH)) +
        colors.dim(plural(checked, ...PROPERTIES[property].checked)),
    ),
  );
  const warnings = warningsOf(trace).map((text) => `  ${colors.yellow(`Warning: ${plainLine(text)}`)}`);
  const parts = [
    [`${plural(trace.events, 'event')} from ${who}`],
    table,
    warnings,
    ...report.violations.map(violationLines),
  ];
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function warningsOf({ report: { undecided }, warnings }: CheckedTrace): readonly string[] {
  return undecided === 0 ? warnings : [undecidedInWords(undecided), ...warnings];
}

function violationLines({ property, text, events }: Violation): string[] {
  return [
    `  ${colors.bold(`${PROPERTIES[property].name}: ${plainLine(text)}`)}`,
    ...(property === 'linearizability' ? operationTimeline(events) : eventLines(events)),
  ];
}

function eventLines(events: readonly TraceEvent[]): string[] {
  const shown = events.slice(0, MAX_EVENTS).map((event) => {
    return { origin: plainLine(originInWords(event)), words: plainLine(eventInWords(event)) };
  });
  const width = Math.max(...shown.map(({ origin }) => origin.length));
  const more = events.length - shown.length;
  return [
    ...shown.map(({ origin, words }) => `    ${colors.dim(origin.padEnd(width))}  ${words}`),
    ...(more > 0 ? [`    ${colors.dim(`and ${plural(more, 'more event')}`)}`] : []),
  ];
}

/** The same for machines. The events of a violation are the lines of a trace, which shows it again. */
export function traceAsJson(trace: CheckedTrace): object {
  const { undecided, violations } = trace.report;
  return {
    events: trace.events,
    nodes: trace.nodes,
    clients: trace.clients,
    properties: Object.fromEntries(
      trace.results.map(({ property, verdict, checked }) => [property, { verdict, checked }]),
    ),
    undecided,
    warnings: warningsOf(trace),
    cut: trace.isCut,
    truncatedNodes: trace.truncatedNodes,
    error: trace.error,
    violations: violations.map(({ events, ...violation }) => {
      const lines = asTrace(events).trimEnd().split('\n');
      return {
        ...violation,
        files: events.map(({ file = null }) => file),
        lines: events.map(({ line = null }) => line),
        events: lines.map((line) => JSON.parse(line) as unknown),
      };
    }),
  };
}
