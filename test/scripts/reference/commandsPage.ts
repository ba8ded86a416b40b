import { COMMANDS } from '../../../src/main/cli/commands';
import { ENVIRONMENT, EXIT_CODES, flagSections, usageOf } from '../../../src/terminal/commandLine/help';
import { code, fenced, literal, page, table } from './markdown';

const rowsOf = (rows) => rows.map(([term, meaning]) => [code(term), literal(meaning)]);

/** docs/commands.md, from the tables that `raft-lab help` prints. */
export async function commandsPage(samples: ReadonlyMap<string, string>): Promise<string> {
  const parts = [
    '# Commands',
    'This page is generated from the flag tables, as is `raft-lab help COMMAND`. A flag that cannot apply is refused with exit code 2. The `--json` samples are real output, shortened to the first item of each list; [Files and JSON](files.md#--json) explains the keys.',
  ];
  for (const [name, { about, load }] of Object.entries(COMMANDS)) {
    const command = await load();
    parts.push(`## ${name}`, `${literal(about)}.`, fenced('sh', usageOf(name, command)));
    for (const [title, rows] of flagSections(command)) parts.push(table([title, 'Meaning'], rowsOf(rows)));
    parts.push('Examples:', fenced('sh', command.examples.map((line) => `raft-lab ${line}`).join('\n')));
    if (samples.has(name)) parts.push('With `--json`:', fenced('json', samples.get(name)!));
  }
  return page([
    ...parts,
    '## Environment',
    table(['Variable', 'Meaning'], rowsOf(ENVIRONMENT)),
    '## Exit codes',
    table(['Code', 'Meaning'], rowsOf(EXIT_CODES)),
  ]);
}
