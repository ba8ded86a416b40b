import { basename } from 'node:path';
import { readPieces } from '../../../lab/basics/inputFile';
import { checkTrace } from '../../../lab/safety/checkTrace';
import type { TraceSource } from '../../../lab/safety/readTrace';
import { LabError } from '../../../shared/basics/errors';
import { plural } from '../../../shared/basics/format';
import { command, several } from '../commandLine/command';
import { json } from '../flags/output';
import { safetyAsJson, safetyAsText } from '../printed/safety';
import { print } from '../terminal/output';

/** The exit code is 1 when a property is violated. */
export const check = command({
  takes: several('traces'),
  flags: { json },
  examples: ['check trace.jsonl', 'check n1.jsonl n2.jsonl n3.jsonl --json', 'check - < trace.jsonl'],
  async run(flags, paths) {
    if (paths.length === 0)
      throw new LabError(
        'bad-argument',
        'Name the trace to check, or - for standard input. docs/traces.md says how a Raft implementation writes one.',
      );
    const { report, events, nodes, clients } = await checkTrace(paths.map(sourceOf));
    const counts = { events, nodes, clients };
    if (flags.json) print(JSON.stringify({ ...counts, ...safetyAsJson(report) }, null, 2));
    else {
      const who = [plural(nodes.length, 'node'), plural(clients, 'client')].join(' and ');
      print(`\n${plural(events, 'event')} of ${who}\n\n${safetyAsText(report)}\n`);
    }
    return report.violations.length === 0 ? 0 : 1;
  },
});

function sourceOf(path: string): TraceSource {
  if (path === '-') return { name: 'standard input', bytes: process.stdin as AsyncIterable<Buffer> };
  return { name: basename(path), bytes: readPieces(path) };
}
