import { LabError } from '../../shared/basics/errors';
import { inSeries } from '../../shared/basics/format';
import { MAX_TRACE_NODES } from '../../shared/basics/limits';
import type { CheckedTrace, TraceEvent } from '../../shared/safety/traceView';
import { SafetyChecker } from '../../lab/safety/safetyChecker';
import { ClientCoverage } from './clientCoverage';
import { conclude } from './conclusion';
import { mergeByTime } from './mergeByTime';
import { Participants } from './participants';
import { BadLine } from './traceParser';
import { TraceReader, type TraceSource } from './traceReader';

export interface TraceOptions {
  readonly members?: readonly string[] | undefined;
  /** Called with each event before it is checked. */
  readonly onEvent?: (event: TraceEvent) => void;
}

/**
 * Checks a trace of any Raft implementation, or a Jepsen history. Each file is read up to its first bad line.
 * @throws LabError `bad-file` if there is nothing to check or a line is invalid; see `conclude` for the exceptions
 */
export async function checkTrace(
  sources: readonly TraceSource[],
  options: TraceOptions = {},
): Promise<CheckedTrace> {
  const readers = sources.map((source) => new TraceReader(source));
  try {
    for (const reader of readers) await reader.fill();
    return await checkEvents(readers, options);
  } finally {
    for (const reader of readers) await reader.close();
  }
}

async function checkEvents(
  readers: readonly TraceReader[],
  { members, onEvent }: TraceOptions,
): Promise<CheckedTrace> {
  const history = onlyHistoryOf(readers);
  const checker = new SafetyChecker({ isTrace: true, ...(members && { members }) });
  const participants = new Participants(members);
  const coverage = new ClientCoverage();

  function take(event: TraceEvent, reader: TraceReader): void {
    const isOfClient = 'client' in event;
    if (isOfClient && history !== undefined && reader !== history)
      throw new LabError(
        'bad-file',
        `${history.name} is a Jepsen history and ${reader.name} has client events too. They share no clock: check them separately.`,
      );
    if (isOfClient && coverage.skips(event, reader.name)) return;
    const problem = tooManyNodes(event, participants.nodes) ?? checker.contradiction(event);
    if (problem !== null) {
      if (isOfClient) coverage.rejected(event, reader.name);
      reader.abandon(new BadLine(event.line ?? 0, problem));
      return;
    }
    if (isOfClient) coverage.saw(event, reader.name);
    participants.take(event, reader.name);
    onEvent?.(event);
    checker.take(event);
  }

  await mergeByTime(readers, take, ({ name, failure }) => {
    if (failure !== null) coverage.broke(name, failure, participants.hasNodesIn(name));
  });
  const broken = readers.filter(({ failure }) => failure !== null).map(({ name }) => name);
  const truncatedNodes = participants.nodesCutOffIn(broken);
  for (const node of truncatedNodes) checker.truncated(node);
  checker.end();
  return conclude({ readers, participants, coverage, truncatedNodes, report: checker.report });
}

function onlyHistoryOf(readers: readonly TraceReader[]): TraceReader | undefined {
  // Skip a file that fails before its first event: it may not be a history, and its own error is more useful.
  const histories = readers.filter(
    ({ isHistory, next, failure }) => isHistory && (next !== undefined || failure === null),
  );
  if (histories.length <= 1) return histories[0];
  const names = inSeries(histories.map(({ name }) => name));
  throw new LabError('bad-file', `${names} are Jepsen histories of separate tests. Check one at a time.`);
}

function tooManyNodes(event: TraceEvent, nodes: ReadonlySet<string>): string | null {
  if (nodes.size < MAX_TRACE_NODES || !('node' in event) || nodes.has(event.node)) return null;
  return `there are more than ${MAX_TRACE_NODES} nodes: ${[...nodes].slice(0, 3).join(', ')} …`;
}
