// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LabError } from '../../src/shared/basics/errors';
import { durationMs, rangeMs } from '../../src/shared/basics/quantity';
import { rowsOf } from '../../src/shared/basics/table';
import { readDelayFile } from '../../src/shared/delays/delayFile';
import { distributionSchema, parseDistribution } from '../../src/shared/delays/distribution';
import { readPlacesMatrix } from '../../src/shared/delays/placesMatrix';
import { parsePlaces } from '../../src/shared/delays/placesText';
import { parseScenario } from '../../src/tools/scenarios/scenarioFile';
import { parseEither } from '../../src/shared/sweep/experimentFile';
import { expandValues } from '../../src/shared/sweep/values';
import { systemIdSchema } from '../../src/shared/systems';
import { readConfiguration } from '../../src/tools/advisor/configuration/readKeys';
import { fixturePath } from '../testData';

const DELAY_FOLDERS = ['advise/disk', 'advise/logs', 'predict/delays', 'predict/ping'];
const CONFIGURATION_FOLDERS = ['advise/configuration', 'run'];
const TOKENS = [
  ...Array.from(' \t\n\r"\'\\()[]{}1a.,:=-#|+@%\0\x1b\u2028'),
  ...['/*', '*a ', '&a ', '${', '{{', '- ', '? ', '..', 'null', '1e999', 'constructor', '__proto__'],
];

function samples(folder: string, names: RegExp): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .sort()
    .filter((name) => names.test(name))
    .map((name) => readFileSync(join(folder, name), 'utf8'));
}

/** A sample in which a few places are cut out, replaced or repeated; or any text. */
function damaged(texts: readonly string[]): fc.Arbitrary<string> {
  const edit = fc.record({
    at: fc.nat(),
    length: fc.nat(12),
    token: fc.option(fc.constantFrom(...TOKENS), { freq: 3 }),
    times: fc.constantFrom(0, 1, 1, 1, 2, 3000),
  });
  const edited = fc
    .tuple(fc.constantFrom(...texts), fc.array(edit, { minLength: 1, maxLength: 3 }))
    .map(([sample, edits]) =>
      edits.reduce((text, { at, length, token, times }) => {
        const from = at % (text.length + 1);
        const piece = token ?? text.slice(from, from + length);
        return text.slice(0, from) + piece.repeat(times) + text.slice(from + length);
      }, sample),
    );
  return fc.oneof({ arbitrary: edited, weight: 9 }, { arbitrary: fc.string({ unit: 'binary' }), weight: 1 });
}

/** Null for a result or a LabError. */
function crashOf(parse: () => unknown): unknown {
  try {
    parse();
    return null;
  } catch (error) {
    return error instanceof LabError ? null : error;
  }
}

const readDelays = (text: string): unknown =>
  distributionSchema.parse(readDelayFile(text, /slow|poll/.test(text) ? 'stall' : 'write').delay);
const readAsEachSystem = (text: string): unknown =>
  systemIdSchema.options.map((id) => readConfiguration(id, text));
const readEither = (text: string): unknown => parseEither(text, 'a.yaml');

it.each<[string, (text: string) => unknown, readonly string[], number]>([
  [
    'files of delays',
    readDelays,
    DELAY_FOLDERS.flatMap((folder) => samples(fixturePath(folder), /\.\w+$/)),
    1500,
  ],
  [
    'configurations',
    readAsEachSystem,
    CONFIGURATION_FOLDERS.flatMap((folder) =>
      samples(fixturePath(folder), /\.(?:yaml|hcl|toml|conf|service|go|sh)$/),
    ),
    60,
  ],
  ['experiments and sweeps', readEither, samples('experiments', /\.yaml$/), 300],
  ['scenarios', (text) => parseScenario(text, 'a.yaml'), samples('scenarios', /\.yaml$/), 200],
  ['matrices', readPlacesMatrix, ['from,a,b (ms)\na,0,1\nb,"1,5",0\n'], 500],
  ['tables', rowsOf, ['a;"b ""c"""\r\n1,5;"x\ny"\n'], 500],
  ['delays', parseDistribution, ['15+1%:uniform:1:2', 'histogram:0-2:9/2-4:1', 'empirical:1/2'], 500],
  ['places', parsePlaces, ['a+b+c@a:b=1@b:c=2', 'us-east+london'], 500],
  ['values of an axis', expandValues, ['1,10%..50%/10', '1..64x2'], 500],
])('%s: any text gives a result or a LabError', async (_, parse, texts, numRuns) => {
  await fc.assert(
    fc.property(damaged(texts), (text) => {
      expect(crashOf(() => parse(text))).toBeNull();
    }),
    { numRuns },
  );
});

it('a duration is a number or null', async () => {
  expect(durationMs('1constructor')).toBeNull();
  await fc.assert(
    fc.property(damaged(['1m30s', '0.15 s']), (text) => {
      expect(durationMs(text)).not.toBeNaN();
    }),
    { numRuns: 500 },
  );
});

// At this length, quadratic time is many minutes.
describe('a parser does not hang on long repetitive input:', () => {
  const long = (piece: string): string => piece.repeat(900_000 / piece.length);
  const readEtcd = (text: string): unknown => readConfiguration('etcd', text);

  it.each<[string, (text: string) => unknown, string]>([
    ['spaces in a range', rangeMs, `1${long(' ')}2`],
    ['dots in an axis', expandValues, long('../')],
    ['sites', parsePlaces, `${Array.from({ length: 50_000 }, (_, i) => `s${i}`).join('+')}@1`],
    ['colons in a ping', readDelays, `ping\n${long('a:')}`],
    ['a word in a ping', readDelays, `icmp_seq=1 ttl=1 time=1 ms\nseq=2 ${long('f')}`],
    ['a word in fio', readDelays, `fio-3.1\n${long('f')}`],
    ['GC pauses', readDelays, long('GC(0) Pause ')],
    ['spaces after a key', readEtcd, `election-timeout${long(' ')}x`],
    ['a variable that grows', readEtcd, `etcd --name a\n${long('O="$O x"\n')}etcd --name b`],
    ['open comments', readEtcd, long(' /*;')],
    ['escaped quotes', readEtcd, long('\\"')],
    ['a variable’s name', readEtcd, `ETCD_${long('A')}`],
    [
      'variables that double',
      readEtcd,
      `election-timeout=v0\n${Array.from({ length: 60 }, (_, i) => `v${i} = v${i + 1} + v${i + 1}\n`).join('')}v60 = 1`,
    ],
  ])('%s', (_, parse, text) => {
    expect(crashOf(() => parse(text))).toBeNull();
  });
});
