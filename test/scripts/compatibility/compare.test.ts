import { describe, expect, it } from 'vitest';
import { checkKeys, checkOutput, checkValues } from '../../../scripts/compatibility/compare.mjs';
import { Findings } from '../../../scripts/compatibility/findings.mjs';
import { flagsOf, keysOf } from '../../../scripts/compatibility/shapes.mjs';

function problemsOf(check: (findings: Findings) => void, corrections: RegExp[] = []): string[] {
  const findings = new Findings(corrections);
  check(findings);
  return findings.problems;
}

describe('a released value', () => {
  const problems = (before: object, now: object, corrections?: RegExp[]) =>
    problemsOf((findings) => {
      checkValues(findings, 'run', before, now);
    }, corrections);

  it('may gain neighbours, be rounded, or name another folder', () => {
    expect(problems({ ms: 1.2345, runFolder: 'a' }, { ms: 1.235, runFolder: 'b', more: 1 })).toEqual([]);
  });

  it.each([
    [{ ms: 1.2345 }, { ms: 1.24 }, 'run.ms: was 1.2345, is 1.24'],
    [{ trials: 3 }, { trials: 3.001 }, 'run.trials: was 3, is 3.001'],
    [{ tags: ['a'] }, { tags: [] }, 'run.tags.0: was "a", is undefined'],
    [{ summary: { trials: 3 } }, {}, 'run.summary: gone'],
  ])('must not change from %j to %j', (before, now, problem) => {
    expect(problems(before, now)).toEqual([problem]);
  });

  it('may change if its path is listed as corrected', () => {
    expect(problems({ a: 1, b: 1 }, { a: 2, b: 2 }, [/^run\.a$/])).toEqual(['run.b: was 1, is 2']);
  });
});

it.each([
  [{ a: 1 }, { a: null, b: 2 }, [], []],
  [{ a: null }, { a: 'known' }, [], []],
  [{ a: 1 }, { a: '1' }, ['call.a: was number, is string'], ['call.a: was number, is string']],
  [{ a: { b: 1, c: 2 } }, {}, ['call.a: gone'], ['call.a: gone']],
  [{ a: { b: 1 } }, { a: null }, ['call.a: was object, is null'], []],
  [{ a: [{ b: 1 }] }, { a: [] }, ['call.a.*: gone'], []],
  [{ a: [{ b: 1 }] }, { a: [{}] }, ['call.a.*.b: gone'], ['call.a.*.b: gone']],
])('keys that change from %j to %j break %j, and %j where chance decides', (before, now, ...expected) => {
  const problems = (byChance: boolean) =>
    problemsOf((findings) => {
      checkKeys(findings, 'call', keysOf(before), keysOf(now), byChance);
    });
  expect([problems(false), problems(true)]).toEqual(expected);
});

it('a written file keeps its name, and its columns or keys in any order', () => {
  const wrote = (files) => ({ keys: {}, values: {}, files });
  const before = wrote({ 'a.csv': ['x', 'y', 'z'], 'b.csv': ['x'], 'c.json': keysOf({ key: 1 }) });
  const now = wrote({ 'a.csv': ['new', 'z', 'x'], 'c.json': keysOf({}) });
  const problems = problemsOf((findings) => {
    checkOutput(findings, 'call', before, now, false);
  });
  expect(problems).toEqual([
    'call.a.csv.y: the column is gone',
    'call.b.csv: no longer written',
    'call.c.json.key: gone',
  ]);
});

it('a flag that only a sentence names is not a flag of the command', () => {
  expect(flagsOf('  -h, --help  Help\n  --on, --off  Replaces --old\n')).toEqual(['--help', '--off', '--on']);
});

it('an exception is a problem, and the other attempts go on', async () => {
  const findings = new Findings([]);
  await findings.attemptEach(['a', 'b', 'c'], (name) => Promise.reject(new Error(`no ${name}`)));
  expect(findings.report()).toBe('a: no a\nb: no b\nc: no c\n0 checks, 3 broken\n');
});
