import { LabError } from '../../shared/basics/errors';
import { plural } from '../../shared/basics/format';
import { resultsOf, type SafetyReport } from '../../shared/safety/safetyReport';
import { readTraces, wrongLine, type TraceEvent, type TraceSource } from './readTrace';
import { SafetyChecker } from './safetyChecker';

/** More servers than this are a mistake, such as an id for each message. */
const MAX_NODES = 100;

export interface CheckedTrace {
  readonly report: SafetyReport;
  readonly events: number;
  /** Their names, in the order in which they appear. */
  readonly nodes: readonly string[];
  readonly clients: number;
}

/**
 * Checks what servers and clients of any Raft implementation have written down.
 *
 * @param sources a trace, or one of each server
 * @param onEvent told of each event before it is checked
 * @throws LabError `bad-file` with the line that is wrong, or when nothing in the trace can be checked
 */
export async function checkTrace(
  sources: readonly TraceSource[],
  onEvent: (event: TraceEvent) => void = () => undefined,
): Promise<CheckedTrace> {
  const checker = new SafetyChecker({ isTrace: true });
  const nodes = new Set<string>();
  const clients = new Set<string>();
  let events = 0;
  for await (const { name, event } of readTraces(sources)) {
    events += 1;
    if ('node' in event) nodes.add(event.node);
    else clients.add(event.client);
    const problem =
      nodes.size > MAX_NODES
        ? `there are more than ${MAX_NODES} nodes: ${[...nodes].slice(0, 3).join(', ')} …`
        : checker.contradiction(event);
    if (problem !== null) throw wrongLine(name, event.line ?? 0, problem);
    onEvent(event);
    checker.take(event);
  }
  checker.end();
  const { report } = checker;
  if (resultsOf(report).every(({ verdict }) => verdict === 'unchecked'))
    throw new LabError(
      'bad-file',
      `Nothing here can be checked: ${plural(events, 'event')}, and no vote, leader, entry in two logs or client's answer among them.`,
    );
  return { report, events, nodes: [...nodes], clients: clients.size };
}
