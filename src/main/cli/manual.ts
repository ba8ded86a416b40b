import { VERSION } from '../../service/version';
import { COMMANDS } from './commands';
import { print } from '../../terminal/io/output';
import { ENVIRONMENT, EXIT_CODES, flagSections, usageOf } from '../../terminal/commandLine/help';

/** Prints the man page in man(7) format (`raft-lab manual`). Releases include this output. */
export async function printManual(): Promise<number> {
  const commands = await Promise.all(
    Object.entries(COMMANDS).map(async ([name, { about, load }]) => {
      const command = await load();
      return [
        `.SS ${quoted(name)}`,
        `${text(about)}.`,
        '.PP',
        `.B ${text(usageOf(name, command))}`,
        ...flagSections(command).flatMap(([title, rows]) => [
          '.PP',
          `${text(title)}:`,
          ...rows.flatMap(entry),
        ]),
        ...(command.examples.length === 0 ? [] : ['.PP', 'Examples:', '.nf']),
        ...command.examples.map((example) => `.RS\n${text(`raft-lab ${example}`)}\n.RE`),
        ...(command.examples.length === 0 ? [] : ['.fi']),
      ];
    }),
  );
  const page = [
    `.TH RAFT-LAB 1 "" ${quoted(`Raft Lab ${VERSION}`)}`,
    '.SH NAME',
    'raft-lab \\- a lab for Raft election timeouts',
    '.SH SYNOPSIS',
    '.B raft-lab',
    '.I command',
    '.RI [ flags ]',
    '.SH DESCRIPTION',
    'Starts real Raft clusters on this machine, measures the split-vote rate and the downtime,',
    'and compares them with a prediction. \\fBraft-lab app\\fR opens the desktop app.',
    '.SH COMMANDS',
    ...commands.flat(),
    '.SH ENVIRONMENT',
    ...ENVIRONMENT.flatMap(entry),
    '.SH EXIT STATUS',
    ...EXIT_CODES.flatMap(entry),
  ];
  print(page.join('\n'));
  return 0;
}

function entry([term, meaning]: readonly [term: string, meaning: string]): string[] {
  return ['.TP', `.B ${text(term)}`, text(meaning)];
}

/** Escapes text for man(7): backslashes, hyphens, and a leading `.` or `'`, which would start a request. */
function text(words: string): string {
  return words
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replace(/^(?=[.'])/gm, '\\&');
}

function quoted(words: string): string {
  return `"${text(words).replaceAll('"', '\\(dq')}"`;
}
