// @module-tag slow
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { raftLab, type Said } from '../../main/cli/raftLab';
import { folderForTest } from '../../folders';

/** Keeps its results in the test's folder. */
const reproduce = (line: string, ...more: string[]): Promise<Said> =>
  raftLab(`reproduce ${line}`, ...more, '--out', folder);

let folder: string;
beforeEach(() => {
  folder = folderForTest();
});

async function keptCsv(name: string): Promise<string[]> {
  const [run = ''] = await readdir(folder);
  return (await readFile(join(folder, run, name), 'utf8')).trimEnd().split('\r\n');
}

describe('reproduce thesis-wan', () => {
  it('prints the published means beside ours, writes a CSV and exits with 0', async () => {
    const { code, out } = await reproduce('thesis-wan --trials 2000');
    expect(code).toBe(0);
    expect(out).toMatch(
      /none failed +430 +4\d\d\.\d +2000 +[+−]\d\.\d% +reproduced\n +95% CI 4\d\d\.\d–4\d\d\.\d/,
    );
    expect(out).toMatch(/\n {2}two failed +632 +6\d\d\.\d/);
    expect(out).toContain(
      'Reproduced.  Requires means within 4% of the published values, apart from sampling error.',
    );
    expect(await keptCsv('thesis-wan.csv')).toHaveLength(4);
  });

  it('is undecided if a mean of few elections is out of tolerance', async () => {
    const { code, out } = await reproduce('thesis-wan --trials 20');
    expect(code).toBe(1);
    expect(out).toMatch(/Undecided: too few trials\.[^]*A verdict needs 10000 elections per setting\./);
  });

  it('prints only JSON when JSON is requested', async () => {
    const { out } = await reproduce('thesis-wan --trials 2000 --json');
    expect(JSON.parse(out)).toMatchObject({
      reproduced: expect.any(Boolean) as boolean,
      trials: 2000,
      seed: 1,
      settings: [
        { failed: 0, publishedMeanMs: 430, tolerance: 0.04, within: true },
        { failed: 1, publishedMeanMs: 469 },
        { failed: 2, publishedMeanMs: 632 },
      ],
      folder: expect.stringContaining(folder) as string,
    });
  });
});

describe('an interrupted reproduction', () => {
  it('is not judged, and exits with the code for Ctrl+C', async () => {
    const stopped = reproduce('thesis-wan --trials 1000000');
    await expect.poll(() => readdir(folder)).toHaveLength(1);
    process.emit('SIGINT');
    const { code, out } = await stopped;
    expect(code).toBe(130);
    expect(out).toContain('Not evaluated.  Requires all requested results');
    expect(await keptCsv('thesis-wan.csv')).toHaveLength(1);
  });
});

describe('reproduce fig16', () => {
  it('accepts a gap that sampling error explains, and says that the delays are fitted', async () => {
    const { code, out } = await reproduce('fig16 --seed 7 --lines 150-155');
    expect(code).toBe(0);
    expect(out).toMatch(/ 0\.084 +reproduced\n/);
    expect(out).toContain('were fitted to the published data');
  });

  it('keeps `reproduced` and `within` beside the verdict in JSON', async () => {
    const { out } = await reproduce('fig16 --trials 2 --lines 150-155 --json');
    expect(JSON.parse(out)).toMatchObject({
      reproduced: false,
      verdict: 'too-few',
      lines: [{ within: false, verdict: 'too-few' }],
    });
  });

  it('is undecided, and exits with 1, if too few trials do not match', async () => {
    const { code, out } = await reproduce('fig16 --trials 2');
    expect(code).toBe(1);
    expect(out).toMatch(
      /150–151 ms +2( +[\d.]+){6} .*\n +\(434\.4\) +\(1198\) +\(3132\) +\(3906\) +\(5982\) +\(1536\)\n/,
    );
    expect(out).toContain('not judged');
    expect(out).toContain('Undecided: too few trials.');
    expect(out).not.toMatch(/not reproduced/i);
    expect(out).toContain('With 2 trials, chance alone shifts a fraction by up to 0.96');
    const csv = await keptCsv('figure-16.csv');
    expect(csv[0]).toMatch(
      /^engine,election_timeout_min_ms,.*,published_ms,.*,our_ms,relative_difference,raft_lab_version,.*,nodes,/,
    );
    expect(csv).toHaveLength(1 + 10 * 11);
  });
});

describe('reproduce fig16 --lines', () => {
  it('covers only the given lines, in the order of the figure', async () => {
    const { out } = await reproduce('fig16 --trials 2 --json --lines', '12-24, 150–155');
    const { lines } = JSON.parse(out) as { lines: { electionTimeoutMinMs: number; engine: string }[] };
    expect(lines.map(({ electionTimeoutMinMs }) => electionTimeoutMinMs)).toEqual([150, 12]);
    expect(lines[0]!.engine).toBe('simulation');
    expect(await keptCsv('figure-16.csv')).toHaveLength(1 + 2 * 11);
  });
});

describe('reproduce fig16 with only the line without randomness', () => {
  it('does not count as a reproduction, because that line is not judged', async () => {
    const { code, out } = await reproduce('fig16 --trials 2 --lines 150-150');
    expect(code).toBe(1);
    expect(out).toContain('Not evaluated.  Requires all requested results');
    expect(out).not.toContain('Reproduced.');
  });
});

describe('reproduce prints a one-sentence error for', () => {
  it.each<[string, RegExp]>([
    ['fig17', /^reproduce expects fig16 or thesis-wan; got "fig17"\.$/],
    ['fig16 --lines 150-155,150-156', /^--lines must be a subset of 150-150,.*; got "150-156"\.$/],
    ['fig16 --concurrency 0', /a whole number of clusters from 1 to 16/],
    ['thesis-wan --lines 150-155', /^--lines applies only to reproduce fig16/],
    ['thesis-wan --engine processes', /^reproduce thesis-wan needs --engine simulation/],
    ['fig16 --engine steam', /processes or simulation/],
    ['fig16 --trials 1', /a whole number from 2 to 1000000; got "1"/],
    ['fig16 --seed -1', /from 0 to/],
  ])('%s', async (line, sentence) => {
    const { code, out, err } = await reproduce(line);
    expect([code, out]).toEqual([2, '']);
    expect(err.trimEnd()).toMatch(sentence);
    expect(await readdir(folder)).toEqual([]);
  });
});
