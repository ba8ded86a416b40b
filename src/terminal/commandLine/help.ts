import { wrap } from '../../shared/basics/characters';
import type { Command } from './command';
import { FLAG_GROUPS, type Flag } from './flag';
import { typedName } from './words';

type Row = readonly [term: string, meaning: string];
type Section = readonly [title: string, rows: readonly Row[]];

/** Minimum terminal width at which help text is wrapped, in characters. */
const FEWEST_COLUMNS = 60;

export const EXIT_CODES: readonly Row[] = [
  ['0', 'success'],
  [
    '1',
    'the command failed, or its output could not be written. Also: every cell failed or the sweep is already running (sweep), a --fail-if threshold is exceeded or a --target is not met (measure, run), no setting meets the goals (advise), the result differs from the published one (reproduce), a property is violated (check), a step did not go as expected (scenario)',
  ],
  ['2', 'invalid argument or file; the message says what is allowed'],
  [
    '3',
    'with --strict: a --fail-if check is undecided (measure, run), operations are undecided or a file is truncated (check)',
  ],
  ['130', 'interrupted by Ctrl+C; completed work is saved'],
];
export const ENVIRONMENT: readonly Row[] = [
  ['RAFT_LAB_RUNS', 'Runs folder for all commands (default: ./runs). Sweeps are stored next to it.'],
  ['RAFT_LAB_QUEUE_PASSWORD', 'Queue password for worker and sweep --on, if the address has none.'],
  ['ELECTRON_EXEC_PATH', 'Electron binary for app, which then downloads none.'],
  ['ETCDCTL_*', 'Connection flags for watch, as in etcdctl: ETCDCTL_ENDPOINTS, ETCDCTL_PASSWORD, …'],
];

/** Renders the output of `raft-lab help`: the command list, environment variables and exit codes. */
export function helpOfAll(commands: readonly Row[], columns: number): string {
  return [
    'Usage:\n  $ raft-lab <command> [flags]',
    section('Commands', commands, columns),
    section(
      'Help',
      [
        ['help <command>', 'Show the flags of a command, with examples'],
        ['completion <shell>', 'Print the completion script for bash, zsh or fish'],
        ['--version', 'Print the raft-lab and Node versions'],
      ],
      columns,
    ),
    section('Environment', ENVIRONMENT, columns),
    section('Exit codes', EXIT_CODES, columns),
  ].join('\n\n');
}

export function helpOf(name: string, about: string, command: Command, columns: number): string {
  const sections = flagSections(command, [['--help', 'Show this help']]);
  const width = termWidth(sections.flatMap(([, rows]) => rows));
  return [
    `${about}.`,
    `Usage:\n  $ ${usageOf(name, command)}`,
    ...sections.map(([title, rows]) => section(title, rows, columns, width)),
    `Examples:\n${command.examples.map((example) => `  $ raft-lab ${example}`).join('\n')}`,
  ].join('\n\n');
}

export function usageOf(name: string, { takes }: Command): string {
  return ['raft-lab', name, takes.usage, '[flags]'].filter((part) => part !== '').join(' ');
}

/** Groups a command's flags by help heading. Ungrouped flags come last, followed by the rows in `more`. */
export function flagSections({ flags }: Command, more: readonly Row[] = []): Section[] {
  const rowsOf = (group: string | undefined): Row[] =>
    Object.entries(flags)
      .filter(([, flag]) => flag.group === group)
      .map(([key, flag]) => [flagTerm(key, flag), flagMeaning(flag)]);
  const hasRows = ([, rows]: Section): boolean => rows.length > 0;
  const groups = FLAG_GROUPS.map((group): Section => [`${group} flags`, rowsOf(group)]).filter(hasRows);
  const others: Section = [groups.length === 0 ? 'Flags' : 'Other flags', [...rowsOf(undefined), ...more]];
  return [...groups, others].filter(hasRows);
}

/** Formats a flag for help, such as `--nodes <n>`. A switch that is on by default is shown as `--no-…`. */
function flagTerm(key: string, { placeholder, absent, showsBothForms }: Flag<unknown>): string {
  const name = typedName(key);
  if (placeholder !== null) return `${name} ${placeholder}`;
  const negated = name.replace('--', '--no-');
  if (showsBothForms) return `${name}, ${negated}`;
  return absent === true ? negated : name;
}

function flagMeaning({ about, defaultInWords }: Flag<unknown>): string {
  return defaultInWords === undefined ? about : `${about} (default: ${defaultInWords})`;
}

function termWidth(rows: readonly Row[]): number {
  return Math.max(...rows.map(([term]) => term.length)) + 4;
}

function section(title: string, rows: readonly Row[], columns: number, width = termWidth(rows)): string {
  const lines = rows.map(([term, meaning]) => {
    const room = columns - width;
    const wrapped = columns < FEWEST_COLUMNS ? [meaning] : wrap(meaning, room);
    return `  ${term}`.padEnd(width) + wrapped.join(`\n${' '.repeat(width)}`);
  });
  return `${title}:\n${lines.join('\n')}`;
}
