import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { preferredRange } from '../../src/shared/results/rangeRule';
import { folderForSuite } from '../folders';
import { startWith } from './terminal';

interface Step {
  /** As on the page, without `$ raft-lab`. */
  readonly command: string;
  /** The lines after `>`. */
  readonly typed: readonly string[];
  readonly shown: readonly string[];
}

const read = (name: string): string =>
  readFileSync(new URL(`../../docs/${name}.md`, import.meta.url), 'utf8');
const page = read('tutorial') + read('own-cluster');

const steps = [...page.matchAll(/^```console\n(.*?)^```/gms)]
  .flatMap(([, block = '']) => block.split(/^\$ raft-lab /m).slice(1))
  .map((text): Step => {
    const [command = '', ...lines] = text.split('\n');
    return {
      command,
      typed: lines.filter((line) => line.startsWith('> ')).map((line) => line.slice(2)),
      shown: lines.filter((line) => !line.startsWith('> ')),
    };
  });

/**
 * The part of a line that is the same in every run: the label of a table row, or the first two words of a sentence.
 * Numbers, units and the letters of nodes are skipped.
 */
function labelOf(line: string): string | undefined {
  const row = /^ *([A-Za-z][a-z, -]+?)(?: {2}|$)/.exec(line)?.[1];
  const label = row ?? /[A-Za-z][a-z-]{2,}(?: [a-z-]+)?/.exec(line)?.[0];
  // ", all" and ", clean" appear only if a timer was late.
  return label?.split(',')[0];
}

/** Matches the figures that do not depend on chance: predictions, a run's settings and a stored value. */
const CERTAIN = /predicted .*|^\d+ leader crashes [^…]*|x is \d+/g;

const withSingleSpaces = (text: string): string => text.replaceAll(/ +/g, ' ');
const certainIn = (line: string): string[] => withSingleSpaces(line).match(CERTAIN) ?? [];

const folder = folderForSuite();

beforeAll(() => {
  for (const [pair, ms] of Object.entries({ 'oslo-riga': 25, 'oslo-rome': 45, 'riga-rome': 51 })) {
    const replies = Array.from(
      { length: 50 },
      (_, i) => `64 bytes from 192.0.2.7: icmp_seq=${i + 1} ttl=54 time=${ms - 2 + (i % 5)} ms\n`,
    );
    writeFileSync(join(folder, `${pair}.txt`), replies.join(''));
  }
  vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'runs'));
});

afterAll(() => {
  vi.unstubAllEnvs();
});

/** What a shell makes of `parent/*ending`, or of a word in single quotes. */
function expand(word: string): string[] {
  if (/^'.*'$/.test(word)) return [word.slice(1, -1)];
  const [parent = '', ending] = word.split('/*');
  if (ending === undefined) return [word];
  return readdirSync(join(folder, parent))
    .filter((name) => name.endsWith(ending))
    .map((name) => join(parent, name));
}

it('the tutorial parser finds every command and its output on the page', () => {
  expect(steps).toHaveLength(page.match(/^\$ /gm)?.length ?? 0);
  expect(steps.flatMap(({ shown }) => shown.map(labelOf))).toEqual(
    expect.arrayContaining(['elected in', 'Split-vote rate', 'Failed terms', 'predicted', 'Safety checks']),
  );
  expect(steps.flatMap(({ shown }) => shown.flatMap(certainIn))).toHaveLength(4);
});

it.each(steps)(
  'raft-lab $command prints the labels shown, and the figures that do not depend on chance',
  async ({ command, typed, shown }) => {
    const input = typed.length === 0 ? null : `${typed.join('\n')}\n`;
    const { ended, out, err } = startWith(input, folder, ...command.split(' ').flatMap(expand));
    const { code } = await ended;
    expect(code, err()).toBe(0);
    const expected = shown.flatMap((line) => [labelOf(line) ?? [], certainIn(line)].flat());
    expect(
      expected.filter((text) => !withSingleSpaces(out()).includes(text)),
      out(),
    ).toEqual([]);
  },
);

it('the tutorial’s sweep finds the range that the page names', () => {
  const [sweep = ''] = expand('sweeps/*-election-timeout');
  const [header = [], ...cells] = readFileSync(join(folder, sweep, 'cells.csv'), 'utf8')
    .trim()
    .split('\r\n')
    .map((row) => row.split(','));
  const numberIn = (cell: string[], column: string) => Number(cell[header.indexOf(column)]);
  const preferred = preferredRange(
    cells.map((cell) => ({
      widthMs: numberIn(cell, 'election_timeout_max_ms') - 150,
      p99Ms: numberIn(cell, 'downtime_p99_ms'),
      splitVotes: numberIn(cell, 'split_vote_rate'),
    })),
  );
  expect(page).toContain(`It recommends 150–${150 + preferred!.widthMs} ms`);
});

it('the guide to your own cluster ends with a table in which the preferred node wins', () => {
  expect(readFileSync(join(folder, 'ranges.csv'), 'utf8')).toMatch(/,A=150-250,"?A=(1|0\.9\d*) /);
});

it('the exports named in the tutorial exist', () => {
  expect(readdirSync(folder)).toEqual(expect.arrayContaining(['comparison.html', 'ranges.html']));
  expect(readdirSync(join(folder, ...expand('runs/*-wide')))).toContain('trials.csv');
});
