import { describe, expect, it } from 'vitest';
import { COMMANDS } from '../../../src/main/cli/commands';
import { withStretch } from '../../../src/shared/experiment/stretching';
import { readWords, typedName } from '../../../src/terminal/commandLine/words';
import { clusterIn, experimentIn, raftLab, sweepIn, wordsOf } from './raftLab';

async function helpOf(command: string): Promise<string> {
  return (await raftLab(`help ${command}`)).out;
}

/** What commands make of their flags, and without which flags others make no sense. */
const READ = {
  up: clusterIn,
  predict: (words) => experimentIn(`--engine simulation ${words}`),
  measure: experimentIn,
  sweep: sweepIn,
};
const NEEDED: Readonly<Record<string, string>> = {
  '--outage': '--kind leader-pause',
  '--observe': '--kind steady',
};

/** `--flag` and the default that help states for it, where that is a value. */
const defaultsIn = (help: string): [string, string][] =>
  [...help.matchAll(/^ {2}(--\S+) .*\(default: ([\w.-]+)(?:;.*)?\)/gm)].map(([, flag = '', value = '']) => [
    flag,
    value,
  ]);

describe.each(Object.entries(READ))('help %s', (command, read) => {
  const own =
    command === 'sweep'
      ? '--engine simulation --vary clock-drift=0,100'
      : command === 'measure'
        ? '--seed 1'
        : '';

  it('states the actual defaults, so that passing one changes nothing', async () => {
    const ours = ['--trials', '--seed', '--json', '--max-spurious-per-day', ...wordsOf(own)];
    const isRead = (flag: string) => !ours.includes(flag) && !(command === 'up' && flag === '--persist');
    const defaults = defaultsIn(await helpOf(command)).filter(([flag]) => isRead(flag));
    expect(defaults.length).toBeGreaterThanOrEqual(5);
    for (const [flag, value] of defaults) {
      const words = `${own} ${NEEDED[flag] ?? ''}`;
      expect(read(`${words} ${flag} ${value}`), `${flag} ${value}`).toEqual(read(words));
    }
  });
});

it('--stretch is the default with --fast, and is refused without it', () => {
  const measured = (words) => withStretch(experimentIn(`--seed 1 --latency 0.3 ${words}`));
  expect(measured('--fast --stretch')).toEqual(measured('--fast'));
  expect(measured('--fast').stretch).toBeGreaterThan(1);
  expect(() => measured('--stretch')).toThrow('Add --fast.');
});

it.each(Object.keys(COMMANDS))('help %s has only examples that are accepted', async (name) => {
  const { examples, flags, takes } = await COMMANDS[name]!.load();
  expect(examples).not.toEqual([]);
  for (const example of examples) {
    const [command, ...words] = wordsOf(example.replace(/ > .*/, ''));
    expect(command).toBe(name);
    expect(takes.read(readWords(name, flags, words).operands), example).not.toBeUndefined();
  }
});

it('help lists all commands, the environment variables and the exit codes', async () => {
  const { code, out } = await raftLab('help');
  expect(code).toBe(0);
  for (const name of Object.keys(COMMANDS)) expect(out).toMatch(new RegExp(`^ {2}${name} +\\S`, 'm'));
  expect(out).toContain('RAFT_LAB_RUNS');
  expect(out).toMatch(/Exit codes:\n {2}0 .*\n {2}1 .*\n {2}2 .*\n {2}3 .*\n {2}130 /);
  for (const same of ['--help', '-h']) expect((await raftLab(same)).out).toBe(out);
});

it('the help of a command is one page, however it is asked for', async () => {
  const help = await helpOf('advise');
  expect(help).toMatch(
    /^Find an election timeout .*\n\nUsage:\n {2}\$ raft-lab advise \[flags\]\n\nSystem flags:\n/,
  );
  expect(help).toMatch(/^ {2}--pre-vote, --no-pre-vote +Before starting an election/m);
  for (const same of ['advise --help', 'advise -h', 'advise --nodes 5 --help']) {
    expect((await raftLab(same)).out).toBe(help);
  }
});

describe('the flags in help', () => {
  /** The flags under each heading. */
  const sectionsIn = (help: string): Record<string, string[]> =>
    Object.fromEntries(
      [...help.matchAll(/^(.*flags):\n((?: .*\n)+)/gim)].map(([, title = '', rows = '']) => [
        title,
        rows.match(/(?<=^ {2})--[\w-]+/gm) ?? [],
      ]),
    );

  it.each(Object.keys(COMMANDS))(
    'of %s are each listed once, at most twelve under a heading',
    async (name) => {
      const { flags } = await COMMANDS[name]!.load();
      const sections = Object.values(sectionsIn(await helpOf(name)));
      expect(
        sections
          .flat()
          .map((flag) => flag.replace(/^--no-/, '--'))
          .sort(),
      ).toEqual([...Object.keys(flags).map(typedName), '--help'].sort());
      for (const listed of sections) expect(listed.length).toBeLessThanOrEqual(12);
    },
  );

  it('are grouped by subject where there are many, as in the man page', async () => {
    const sections = sectionsIn(await helpOf('measure'));
    expect(sections['Network flags']).toEqual(['--latency', '--places', '--loss', '--transport', '--jitter']);
    expect(sections['Output flags']).toEqual(['--fail-if', '--strict', '--out', '--json']);
    expect(Object.entries(sections).at(-1)).toEqual(['Other flags', ['--help']]);
    expect((await raftLab('manual')).out).toContain('.PP\nNetwork flags:\n.TP\n.B \\-\\-latency');
    expect(Object.keys(sectionsIn(await helpOf('label')))).toEqual(['Flags']);
  });
});

it.each([
  ['measure --engine simulation --clients 4', 'needs --engine processes'],
  ['measure --engine simulation --reads 50%', 'only --load and'],
  ['measure --timer-noise 1', 'need --engine simulation'],
  ['measure --kind workload', 'set --load above 0'],
  ['measure --kind leader-pause --outage 5000 --trial-cap 2000', '--outage < --trial-cap'],
  ['measure --kind steady --crash pause', 'use --kind leader-pause'],
  ['sweep --engine simulation --vary clients=1,2', 'only --load and'],
])('the error of %s names flags, not the fields of a file', async (line, expected) => {
  const { code, err } = await raftLab(line);
  expect(code).toBe(2);
  expect(err).toContain(expected);
  expect(err).not.toMatch(/\b[a-z]+[A-Z]|engine: /);
});

it('help for an unknown command suggests a similar one', async () => {
  expect(await raftLab('help mesure')).toMatchObject({
    code: 2,
    err: expect.stringMatching(/^Unknown command "mesure"\. Did you mean measure\?/) as string,
  });
});

it('help completion has the line for each shell’s start-up file', async () => {
  const help = await helpOf('completion');
  for (const shell of ['bash', 'zsh', 'fish']) expect(help).toContain(`raft-lab completion ${shell}`);
});
