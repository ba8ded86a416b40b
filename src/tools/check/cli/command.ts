import { basename, resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { readPieces } from '../../../lab/basics/inputFile';
import { checkTrace } from '../checkTrace';
import type { TraceSource } from '../traceReader';
import { LabError } from '../../../shared/basics/errors';
import { MAX_TRACE_NAME, MAX_TRACE_NODES } from '../../../shared/basics/limits';
import { plainLine } from '../../../shared/basics/plainLine';
import { command } from '../../../terminal/commandLine/command';
import { severalPaths } from '../../../terminal/commandLine/wildcards';
import { flag, onOff, itemsIn } from '../../../terminal/commandLine/flag';
import { json } from '../../../terminal/flags/output';
import { traceAsJson, traceAsText } from './printed';
import { EXIT_FAILED, EXIT_UNDECIDED, note, print } from '../../../terminal/io/output';

const STANDARD_INPUT = 'standard input';

export const check = command({
  takes: severalPaths('traces'),
  flags: {
    members: flag('<names>', 'All voters of the cluster, such as n1,n2,n3, to check majorities', membersOf),
    strict: onOff(`Exit ${EXIT_UNDECIDED} if any operation is undecided or a file is truncated`),
    json,
  },
  examples: [
    'check trace.jsonl',
    'check n1.jsonl n2.jsonl n3.jsonl --members n1,n2,n3 --json',
    'check store/latest/history.edn --strict',
    'check - < trace.jsonl',
  ],
  async run(flags, paths) {
    if (paths.length === 0)
      throw new LabError(
        'bad-argument',
        'Specify the trace or Jepsen history to check, or - for standard input. For the formats, see “Check a trace” in the manual (F1 in the app).',
      );
    // Limit memory use: by default V8 lets the heap grow to four times the live data.
    setFlagsFromString('--heap-growing-percent=100');
    const trace = await checkTrace(sourcesOf(paths), { members: flags.members });
    print(flags.json ? JSON.stringify(traceAsJson(trace), null, 2) : traceAsText(trace));
    if (trace.error !== null) note(trace.error.split('\n').map(plainLine).join('\n'));
    const { violations, undecided, incomplete } = trace.report;
    if (violations.length > 0) return EXIT_FAILED;
    return flags.strict && (trace.isCut || undecided > 0 || incomplete.length > 0) ? EXIT_UNDECIDED : 0;
  },
});

function membersOf(text: string, name: string): readonly string[] {
  const members = itemsIn(text);
  const areNames = members.every(({ length }) => length > 0 && length <= MAX_TRACE_NAME);
  if (areNames && members.length <= MAX_TRACE_NODES && new Set(members).size === members.length)
    return members;
  throw new LabError(
    'bad-argument',
    `${name} must be a comma-separated list of up to ${MAX_TRACE_NODES} distinct node names, such as n1,n2,n3.`,
  );
}

/** Opens the paths as trace sources, each named by its base name, or by its path if base names collide. */
function sourcesOf(paths: readonly string[]): TraceSource[] {
  const places = paths.map((path) => (path === '-' ? path : resolve(path)));
  const twice = paths.find((_, at) => places.indexOf(places[at] ?? '') !== at);
  if (twice !== undefined) throw new LabError('bad-argument', `${twice} is listed more than once.`);
  const names = paths.map((path) => (path === '-' ? STANDARD_INPUT : basename(path)));
  return paths.map((path) => {
    if (path === '-') return { name: STANDARD_INPUT, bytes: process.stdin as AsyncIterable<Buffer> };
    const name = basename(path);
    return { name: names.indexOf(name) === names.lastIndexOf(name) ? name : path, bytes: readPieces(path) };
  });
}
