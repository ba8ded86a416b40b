import { describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src/tools/check/checkTrace';
import { jsonl, parsed, put, source, told } from './sources';

/** EDN maps, one on each line, from "PROCESS TYPE FUNCTION VALUE". */
function edn(...records: readonly string[]): string {
  return records
    .map((record) => {
      const [process, type, f, ...value] = record.split(' ');
      return `{:process ${process!}, :type :${type!}, :f :${f!}, :value ${value.join(' ')}}\n`;
    })
    .join('');
}

/** The texts that the checker gets for these values. */
function written(...values: readonly string[]): (string | null)[] {
  const text = edn('99 invoke read nil', ...values.map((value, at) => `${at} invoke write ${value}`));
  const { events, failure } = parsed(text);
  expect(failure).toBeNull();
  return events.slice(1).map((event) => {
    return event.type === 'called' && event.operation.type === 'put' ? event.operation.value : null;
  });
}

const WRITE = edn('0 invoke write 1', '0 ok write 1');

describe('a history in EDN', () => {
  const LIST = `; a comment with { and "
(#jepsen.history.Op{:process 0, :type :invoke, :f :write, :value 1N, :time 9}
 {:process :nemesis, :type :info, :f :start, :value [:isolated {"n1" #{"n2"}}]}
 #_{:process 7, :type :ok, :f :txn} #_ [1 2] #_ word
 {:process 1;one
  :type :invoke ; }
  :f :cas, :value (1 2), :time 3, :rate ##Inf}
 {:process 0, :type :info, :f :write, :value :timed-out,
  :exception {:via [#object[Foo 0x1f "a \\" } ;"] \\} \\"], :at #inst "2020"}}
 {:process 1, :type :fail, :f :cas, :value [1 2]}
 {:process 2, :type :invoke, :f :read} {:process 2, :type :ok, :f :read, :value 1})`;

  it('is parsed into events with the starting line of each map and no times', () => {
    expect(told(LIST)).toEqual([
      '2: 0 calls put register = "1"',
      '5: 1 calls cas register from "1" to "2"',
      '8: 0 gives up',
      '10: 1 is refused',
      '11: 2 calls get register',
      '11: 2 reads "1"',
    ]);
    expect(parsed(LIST).events.filter((event) => 'atMs' in event || event.file !== 'file')).toEqual([]);
  });

  it.each([1, 2, 7, 50])('is parsed identically in chunks of %i characters', (length) => {
    expect(parsed(LIST, length)).toEqual(parsed(LIST));
  });

  it('is reported as truncated and keeps its first events, wherever it is cut off', () => {
    const { events } = parsed(LIST);
    for (let length = LIST.indexOf(':type'); length < LIST.length; length += 1) {
      const cut = parsed(LIST.slice(0, length));
      if (LIST[length - 1] !== '\n') expect(cut.failure, LIST.slice(0, length)).toMatch(/^CutLine/);
      expect(cut.events).toEqual(events.slice(0, cut.events.length));
    }
  });

  it('may be a single line that exceeds the line length limit', () => {
    const padded = `{:process 0 :type :invoke :f :read :pad "${'x'.repeat(1000)}"} {:process 0 :type :fail :f :read}`;
    expect(parsed(`[${padded.repeat(4000)}]`, 1 << 16).events).toHaveLength(8000);
  });

  it.each([
    [edn('1 invoke txn [[:r 1 nil]]'), 'the function :txn is not supported'],
    [edn('1 done read 1'), 'the type :done is not supported'],
    ['{:type :invoke, :f :read}\n', 'the operation has no :process'],
    ['{:process 1, :type :invoke, :f :write}\n', 'the :write has no :value'],
    ['{:process 1, :type :invoke, :f :write, :value}\n', 'a key without a value'],
    ['{:process 1, :type :invoke, :f :write, :value 1, :value 2}\n', ':value twice'],
    [edn('1 invoke write [1)'), 'do not match'],
    [edn('1 invoke write "\\q"'), 'not valid EDN'],
    [edn('1 invoke cas 3'), ':cas expects [from to], not 3'],
    [edn('1 invoke append 3'), 'values are strings'],
    [edn('1 ok read 1'), 'has not invoked'],
    [edn(`1 invoke write ${'['.repeat(100)}`), '100 levels of nesting'],
    [edn(`1 invoke write [${'1 '.repeat(500_001)}]`), '500,000 tokens'],
    [edn(`1 invoke write "${'x'.repeat(100_001)}"`), 'more than 100000 characters'],
    [edn(`1 invoke write "${'x'.repeat(4_000_000)}"`), 'not closed within 4 MB'],
    [`{:process 1, :type :invoke\n${WRITE.trim()}`, 'never closed'],
    ['oops\n', 'but found oops'],
  ])('is rejected with the number of the invalid line (%#)', (line, reason) => {
    const { events, failure } = parsed(WRITE + line);
    expect(failure).toMatch(/^(BadLine|WrongModel) 3: /);
    expect(failure).toContain(reason);
    expect(events).toHaveLength(2);
  });

  it.each([
    [['0 invoke write 1', '0 invoke write 2'], 'before the one on line 1 completes'],
    [['0 invoke write 1', '0 ok read 1'], 'does not match'],
    [['0 invoke write 1', '0 ok write 2'], 'does not match'],
    [['0 invoke read [1 nil]', '0 ok read [2 5]'], 'does not match'],
    [['0 invoke read [1 nil]', '1 invoke write 5'], '[key value]'],
    [['0 invoke read nil :key 1', '1 invoke read nil'], 'have a :key'],
    [['0 invoke read nil', '0 ok read :timed-out'], 'must be :fail or :info'],
  ])('is rejected if the records %j are inconsistent', (records, reason) => {
    const { failure } = parsed(edn(...records));
    expect(failure).toMatch(/^(BadLine|WrongModel) 2: /);
    expect(failure).toContain(reason);
  });
});

describe('Jepsen values', () => {
  const DIFFERENT = [
    '1',
    '"1"',
    '1.0',
    ':a',
    '":a"',
    'a',
    '\\a',
    '"#edn 1"',
    '"\\"1\\""',
    '[1]',
    '#{1}',
    '""',
    '"nil"',
    '9007199254740992',
    '9007199254740993',
    '#a 1',
  ];

  it.each([[DIFFERENT], [DIFFERENT.toReversed()], [['"first"', ...DIFFERENT]]])(
    'that differ stay different (%#)',
    (values) => {
      expect(new Set(written(...values)).size).toBe(values.length);
    },
  );

  it.each([
    ['1', '1N'],
    ['9007199254740993', '9007199254740993N'],
    ['[1 2]', '(1, 2)'],
    ['#{1 2}', '#{2 1}'],
    ['{:a 1 :b 2}', '{:b 2, :a 1}'],
  ])('%s and %s are equal', (...values) => {
    expect(new Set(written(...values)).size).toBe(1);
  });

  it('of get, put and append treat "" as a missing key', () => {
    const records = [
      'invoke append ""',
      'ok append ""',
      'invoke get nil',
      'ok get ""',
      'invoke put ""',
      'ok put ""',
      'invoke append "a"',
    ];
    expect(told(edn(...records.map((record) => `0 ${record} :key "k"`)))).toEqual([
      '3: 0 calls get k',
      '4: 0 reads no value',
      '5: 0 calls delete k',
      '6: 0 gets a response',
      '7: 0 calls append "a" to k',
    ]);
  });

  it('cause a warning if both nil and "" are treated as a missing key', () => {
    expect(parsed(edn('0 invoke put ""', '1 invoke get nil', '1 ok get nil')).warnings).toEqual([
      'file has both nil and "" as values. Both are read as a missing key.',
    ]);
  });
});

describe('pairs in a Jepsen history', () => {
  it('are read as key and value if reads name a key', () => {
    expect(
      told(
        edn('0 invoke write [7 1]', '1 invoke cas [7 [1 2]]', '2 invoke read [8 nil]', '2 ok read [8 nil]'),
      ),
    ).toEqual([
      '1: 0 calls put 7 = "1"',
      '2: 1 calls cas 7 from "1" to "2"',
      '3: 2 calls get 8',
      '4: 2 reads no value',
    ]);
  });

  it('are read as values of one register if reads name no key, however late the first read is', () => {
    const writes = edn('0 invoke write [7 1]', '0 ok write [7 1]').repeat(1000);
    expect(
      told(writes + edn('1 invoke cas [[7 1] [8 2]]', '2 invoke read nil', '2 ok read [8 2]')).slice(-3),
    ).toEqual([
      '2001: 1 calls cas register from "[7 1]" to "[8 2]"',
      '2002: 2 calls get register',
      '2003: 2 reads "[8 2]"',
    ]);
  });

  it('cause a warning if they could be either key-value pairs or register values', () => {
    expect(parsed(edn('0 invoke write [7 1]', '1 invoke read [7 1]')).warnings).toHaveLength(1);
  });
});

describe('a history as text', () => {
  it.each([
    '',
    'INFO  jepsen.util - ',
    'INFO [2024-01-02 03:04:05,678] jepsen worker 9 - jepsen.util ',
    '2024-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 9] jepsen.print: ',
    '[03:04:05] ',
  ])('is read after the prefix %j', (prefix) => {
    const lines = [
      'Setting up 5 nodes',
      '3\t:invoke\t:cas\t[2 9]',
      ':nemesis\t:info\t:start\t"Cut off {:n1 #{:n2}}"',
      '4   :invoke :write  "a b"',
      '3\t:info\t:cas\t:timed-out\tindeterminate: (see "log',
      '4   :fail   :write  "a b" [:unavailable nil]',
      '5 :invoke :read nil',
      '5 :ok :read 9 :stale',
    ];
    expect(told(lines.map((line) => `${prefix}${line}\r\n`).join(''))).toEqual([
      '2: 3 calls cas register from "2" to "9"',
      '4: 4 calls put register = "\\"a b\\""',
      '5: 3 gives up',
      '6: 4 is refused',
      '7: 5 calls get register',
      '8: 5 reads "9"',
    ]);
  });

  it('ignores the report at the end of a log', () => {
    const log = [
      'jepsen.util - 0 :invoke :write 1',
      'jepsen.core - Analyzing...',
      '0 :invoke :write 1',
      ' {:process 0, :type :ok, :f :write}',
      ' :type :ok :f :read',
      '',
    ];
    expect(told(log.join('\n'))).toHaveLength(1);
  });

  it.each([
    '1 :invoke :add 1',
    '1 :invok :write 1',
    '1 invoke write 1',
    'x1 :invoke :write 1',
    '1 :invoke',
    '1 :invoke :write',
    '1 :invoke :cas [1',
    '1 :invoke :cas [1 2)',
    '1 :invoke :write 1 2',
    '0 :fail :read nil 1 :invoke :write 1',
  ])('is rejected at the invalid line %j', (line) => {
    expect(parsed(`0 :invoke :read nil\nINFO jepsen.util - ${line}\n`).failure).toMatch(/^\w+ 2: /);
  });

  it.each(['0 :o', '0 :ok :re', '0 :ok :read', '0 :ok :read ni', '0 :ok :read [1', '0 :ok :read "a'])(
    'is reported as truncated if it ends with %j',
    (line) => {
      expect(parsed(`0 :invoke :read nil\n${line}`)).toMatchObject({
        events: [{ line: 1 }],
        failure: expect.stringMatching(/^CutLine 2/) as unknown,
      });
    },
  );

  it('is considered truncated in a final number only if that is a prefix of a written value', () => {
    const readAfter = (value: number) =>
      parsed(`0 :invoke :write ${value}\n1 :invoke :read nil\n1 :ok :read 1`);
    expect(readAfter(12).failure).toMatch(/^CutLine 3/);
    expect(readAfter(21)).toMatchObject({ failure: null, events: { length: 3 } });
  });
});

it('a Jepsen history in JSON is read as an array or as lines', () => {
  const records = [
    '{"type":"invoke","f":"write","value":[1,9007199254740993],"process":0}',
    '{"type":"info","f":"kill","process":"nemesis"}',
    '{"type":"invoke","f":"read","value":[1,null],"process":1}',
  ];
  const expected = ['1: 0 calls put 1 = "9007199254740993"', '3: 1 calls get 1'];
  expect(told(records.join('\n'))).toEqual(expected);
  expect(told(`[${records.join(',\n')}]`)).toEqual(expected);
});

describe('a checked history', () => {
  it.each([
    edn(':nemesis info start nil'),
    ':nemesis :info :start nil\n',
    edn('0 invoke read nil', '0 fail read nil'),
  ])('without successful operations is linearizable, with a warning (%#)', async (text) => {
    const { results, warnings } = await checkTrace([source(text)]);
    expect(results).toContainEqual({ property: 'linearizability', verdict: 'holds', checked: 0 });
    expect(warnings).toEqual(['No operation in this history succeeded, so it is trivially linearizable.']);
  });

  it('of a counter is rejected at its first unknown function, without blaming a read', async () => {
    const counter = source(edn('0 invoke read nil', '0 ok read 0', '0 invoke add 1'));
    await expect(checkTrace([counter])).rejects.toThrow('line 3: the function :add is not supported');
  });

  it('is rejected if combined with another history or with other clients’ events', async () => {
    const history = source(WRITE, 'a.edn');
    await expect(checkTrace([history, source(WRITE, 'b.edn')])).rejects.toThrow(
      'a.edn and b.edn are Jepsen histories of separate tests',
    );
    await expect(checkTrace([source(jsonl(...put('c', '1'))), history])).rejects.toThrow(
      'check them separately',
    );
  });
});
