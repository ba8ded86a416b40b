// @module-tag slow
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { dirname, join, sep } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { folderForSuite } from '../../folders';
import { fixturePath } from '../../testData';
import { useSmallSamples } from '../../tools/advisor/smallSamples';
import { raftLab, type Said } from './raftLab';

/** test/fixtures/README.md describes the format of the cases. */

const patterns = z.array(z.string().transform((text) => new RegExp(text, 'i'))).default([]);
const outcome = z.strictObject({ code: z.int().default(0), shows: patterns, hides: patterns });
const sampleCase = outcome.extend({
  name: z.string(),
  smallSamples: z.boolean().default(false),
  args: z.array(z.string()),
  or: outcome.optional(),
});

const PATH = /\{([^}]+)\}/g;
const COMMANDS = readdirSync(fixturePath('')).filter((name) => existsSync(fixturePath(`${name}/cases.json`)));
if (COMMANDS.length === 0) throw new Error('No folder of test/fixtures has a cases.json.');

const folder = folderForSuite();
const fixtures = join(folder, 'fixtures');

beforeAll(async () => {
  await cp(fixturePath(''), fixtures, {
    recursive: true,
    filter: (path) => path !== fixturePath('released'),
  });
});

afterAll(() => {
  vi.unstubAllEnvs();
});

function casesOf(command: string) {
  const cases = JSON.parse(readFileSync(fixturePath(`${command}/cases.json`), 'utf8'));
  return z.array(sampleCase).min(1).parse(cases);
}

function expand(word: string, command: string): string {
  return word
    .replace(PATH, (_, name: string) => join(fixtures, command, name))
    .replace(/<([^>]+)>/g, (_, name: string) => readFileSync(join(fixtures, command, name), 'utf8'));
}

/** Removes the folders of a case's files, whose names, such as `etcd` or `ping`, must not satisfy a pattern. */
function withoutFolders({ code, out, err }: Said, args: string[], command: string): Said {
  const folders = Array.from(
    args.join(' ').matchAll(PATH),
    ([, name = '']) => dirname(join(fixtures, command, name)) + sep,
  );
  const without = (text: string) => folders.reduce((rest, path) => rest.replaceAll(path, ''), text);
  return { code, out: without(out), err: without(err) };
}

function mismatches({ code, out, err }: Said, expected: z.infer<typeof outcome>): string[] {
  const output = `${out}\n${err}`;
  return [
    ...(code === expected.code ? [] : [`exit code ${code} instead of ${expected.code}`]),
    ...expected.shows.filter((pattern) => !pattern.test(output)).map(({ source }) => `lacks ${source}`),
    ...expected.hides.filter((pattern) => pattern.test(output)).map(({ source }) => `contains ${source}`),
  ];
}

describe.each(COMMANDS)('%s', (command) => {
  beforeAll(async () => {
    const runs = join(folder, command, 'runs');
    await cp(fixturePath('runs/damaged'), runs, { recursive: true });
    vi.stubEnv('RAFT_LAB_RUNS', runs);
  });

  it.each(casesOf(command).map((each) => [each.name, each] as const))(
    '%s',
    async (_, { smallSamples, args, or, ...expected }) => {
      if (smallSamples) useSmallSamples();
      expect(args[0]).toBe(command);
      const printed = await raftLab('', ...args.map((word) => expand(word, command)));
      const said = withoutFolders(printed, args, command);
      const accepted = or !== undefined && mismatches(said, or).length === 0 ? or : expected;
      expect(mismatches(said, accepted), said.out + said.err).toEqual([]);
    },
  );
});
