// @module-tag slow
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { fixturePath, sampleInput } from '../../testData';
import { raftLab, type Said } from './raftLab';

const patterns = z.array(z.string().transform((text) => new RegExp(text, 'i'))).default([]);
/** The exit code, and what the output must and must not match. */
const outcome = z.strictObject({ code: z.int().default(0), shows: patterns, hides: patterns });
/** In `args`, `{FILE}` stands for a file's path and `<FILE>` for its text. `or` is a second correct outcome. */
const sampleCase = outcome.extend({ name: z.string(), args: z.array(z.string()), or: outcome.optional() });
const CASES = z.array(sampleCase).parse(JSON.parse(sampleInput('cases.json')));

let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-inputs-'));
  await cp(fixturePath('inputs'), folder, { recursive: true });
  vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'runs'));
});

afterAll(async () => {
  vi.unstubAllEnvs();
  await rm(folder, { recursive: true });
});

function expand(word: string): string {
  return word
    .replace(/\{([^}]+)\}/g, (_, name: string) => join(folder, name))
    .replace(/<([^>]+)>/g, (_, name: string) => sampleInput(name));
}

function mismatches({ code, out, err }: Said, expected: z.infer<typeof outcome>): string[] {
  const output = `${out}\n${err}`;
  return [
    ...(code === expected.code ? [] : [`exit code ${code} instead of ${expected.code}`]),
    ...expected.shows.filter((pattern) => !pattern.test(output)).map(({ source }) => `lacks ${source}`),
    ...expected.hides.filter((pattern) => pattern.test(output)).map(({ source }) => `contains ${source}`),
  ];
}

it.each(CASES.map((each) => [each.name, each] as const))('%s', async (_, { args, or, ...expected }) => {
  const said = await raftLab('', ...args.map(expand));
  const accepted = or !== undefined && mismatches(said, or).length === 0 ? or : expected;
  expect(mismatches(said, accepted), said.out + said.err).toEqual([]);
});
