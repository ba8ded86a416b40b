// @module-tag slow
import { readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { folderForSuite } from '../../folders';
import { fixturePath } from '../../testData';
import { raftLab, type Said } from './raftLab';

const patterns = z.array(z.string().transform((text) => new RegExp(text, 'i'))).default([]);
/** The exit code, and what the output must and must not match. */
const outcome = z.strictObject({ code: z.int().default(0), shows: patterns, hides: patterns });
/** In `args`, `{FILE}` stands for a file's path and `<FILE>` for its text. `or` is a second correct outcome. */
const sampleCase = outcome.extend({ name: z.string(), args: z.array(z.string()), or: outcome.optional() });
const SETS = [
  'inputs',
  'traces',
  'pastes',
  'settings',
  'answers',
  'archives',
  'causes',
  'questions',
  'excerpts',
  'verdicts',
  'clusters',
  'members',
  'production',
  'networks',
  'first-steps',
  'evidence',
  'hosts',
  'deployments',
  'remedies',
  'field',
];
const CASES = SETS.flatMap((set) => {
  const cases = z.array(sampleCase).parse(JSON.parse(readFileSync(fixturePath(`${set}/cases.json`), 'utf8')));
  return cases.map((each) => ({ ...each, set }));
});

const folder = folderForSuite();

beforeAll(async () => {
  for (const set of SETS) await cp(fixturePath(set), join(folder, set), { recursive: true });
  vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'inputs', 'runs'));
});

afterAll(() => {
  vi.unstubAllEnvs();
});

function expand(word: string, set: string): string {
  return word
    .replace(/\{([^}]+)\}/g, (_, name: string) => join(folder, set, name))
    .replace(/<([^>]+)>/g, (_, name: string) => readFileSync(join(folder, set, name), 'utf8'));
}

function mismatches({ code, out, err }: Said, expected: z.infer<typeof outcome>): string[] {
  const output = `${out}\n${err}`;
  return [
    ...(code === expected.code ? [] : [`exit code ${code} instead of ${expected.code}`]),
    ...expected.shows.filter((pattern) => !pattern.test(output)).map(({ source }) => `lacks ${source}`),
    ...expected.hides.filter((pattern) => pattern.test(output)).map(({ source }) => `contains ${source}`),
  ];
}

it.each(CASES.map((each) => [each.name, each] as const))('%s', async (_, { args, or, set, ...expected }) => {
  const said = await raftLab('', ...args.map((word) => expand(word, set)));
  const accepted = or !== undefined && mismatches(said, or).length === 0 ? or : expected;
  expect(mismatches(said, accepted), said.out + said.err).toEqual([]);
});
