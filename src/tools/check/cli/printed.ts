import { plural } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import { text } from '../../../shared/blocks/blocks';
import { propertyTable } from '../../../shared/blocks/safetyBlocks';
import { eventInWords, originInWords, undecidedInWords } from '../../../shared/safety/eventWords';
import { shownResults } from '../../../shared/safety/shownResults';
import { asTrace } from '../../../shared/safety/traceFormat';
import type { CheckedTrace, TraceEvent } from '../../../shared/safety/traceView';
import { PROPERTIES, type Violation } from '../../../shared/safety/violation';
import { operationTimeline } from './operationTimeline';
import { blocksAsText } from '../../../terminal/io/blockLines';
import { colors } from '../../../terminal/io/colours';

/** Maximum number of events printed per violation, except in operation timelines. `--json` lists all of them. */
const MAX_EVENTS = 12;

/** Formats a checked trace for the terminal: verdicts per property, warnings, then violations with their events. */
export function traceAsText(trace: CheckedTrace): string {
  const { report, isHistory } = trace;
  const clients = plural(trace.clients, 'client');
  const who = isHistory
    ? `${clients} in a Jepsen history`
    : `${plural(trace.nodes.length, 'node')} and ${clients}`;
  const verdicts = blocksAsText([
    text(`${plural(trace.events, 'event')} from ${who}`),
    propertyTable(shownResults(trace), false),
    text(
      warningsOf(trace).map((warning) => `Warning: ${warning}`),
      'warn',
    ),
  ]);
  return [
    verdicts,
    ...report.violations.map((violation) => `${violationLines(violation).join('\n')}\n`),
  ].join('\n');
}

function warningsOf({ report: { undecided }, warnings }: CheckedTrace): readonly string[] {
  return undecided === 0 ? warnings : [undecidedInWords(undecided), ...warnings];
}

function violationLines({ property, text: what, events }: Violation): string[] {
  return [
    `  ${colors.bold(`${PROPERTIES[property].name}: ${plainLine(what)}`)}`,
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

/** Builds the `--json` output of a checked trace. Each violation's events form a trace that reproduces it. */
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
