import { describe, expect, it } from 'vitest';
import type { ClientEvent } from '../../../src/shared/safety/clientEvent';
import { answersIn, clientsChecked, evidenceOf } from './histories';
import { simulatedClients } from './simulatedClients';

/** `"a.jsonl w put 1 5-6"`: file, client, operation, value (`_` for none), and the times of call and answer. */
function operations(...lines: string[]): ClientEvent[] {
  return lines.flatMap((text, number): ClientEvent[] => {
    const [file = '', client = '', type, value = '', times = '-'] = text.split(' ');
    const [call, answer] = times.split('-').map((ms, i) => ({
      client,
      file,
      line: 2 * number + i + 1,
      ...(ms === '' ? {} : { atMs: Number(ms) }),
    }));
    return type === 'put'
      ? [
          { ...call!, type: 'called', operation: { type, key: 'x', value } },
          { ...answer!, type: 'answered' },
        ]
      : [
          { ...call!, type: 'called', operation: { type: 'get', key: 'x' } },
          { ...answer!, type: 'answered', value: value === '_' ? null : value },
        ];
  });
}

const checked = (events: Iterable<ClientEvent>) => clientsChecked(events, { isTrace: true });

describe('the order of client events in a trace', () => {
  it.each([
    ['equal times in different files overlap', ['b r get 1 5-5', 'a w put 1 5-6'], 0],
    ['in either direction', ['a w put 1 4-5', 'b r get _ 5-6'], 0],
    ['different times do not', ['a w put 1 4-5', 'b r get _ 5.1-6'], 1],
    ['equal times in one file keep the order of lines', ['a w put 1 5-5', 'a r get _ 5-5'], 1],
    ['also where another file has the same time', ['a w put 1 5-5', 'b s get 1 5-5', 'a r get _ 5-5'], 1],
    ['a file whose times run backwards is sorted', ['a w put 1 10-20', 'a r get _ 5-25'], 0],
    ['which can show a violation that its lines hide', ['a r get _ 30-40', 'a w put 1 10-20'], 1],
    ['its equal times overlap', ['a w put 1 5-5', 'a r get _ 5-5', 'a s get _ 1-2'], 0],
    ['but not those of one client', ['a w put 1 5-5', 'a w get _ 5-5', 'a s get _ 1-2'], 1],
    ['files without times overlap', ['b r get 1', 'a w put 1'], 0],
    ['and each keeps its own order', ['a w put 1', 'a w put 2', 'b r get 2', 'b r get 1'], 1],
    [
      'an answer without a time may be as late as the next time in its file',
      ['a w put 1 1-', 'b r get _ 3-4', 'a w get 1 9-9'],
      0,
    ],
    ['and no later', ['a w put 1 1-', 'a w get 1 2-', 'a w put 1 2-2', 'b r get _ 3-4'], 1],
  ])('%s', (_, lines, violations) => {
    expect(checked(operations(...lines)).violationCount).toBe(violations);
  });

  it('does not depend on how the lines of clients with one clock are grouped', () => {
    const events = [
      ...simulatedClients({ seed: 3, operations: 600, clients: 5, timeouts: 0.02, stepsPerTick: 10 }),
    ];
    const byClient = events
      .toSorted((a, b) => a.client.localeCompare(b.client))
      .map((event) => ({ ...event, file: 'all' }));
    expect(checked(byClient)).toMatchObject({ violationCount: 0, undecided: 0, checked: answersIn(events) });
  });

  it('tells clients of the same name in different files apart', () => {
    const [putCall, putAnswer, getCall, getAnswer] = operations('a 0 put 1 1-3', 'b 0 get 1 2-4');
    expect(checked([putCall!, getCall!, putAnswer!, getAnswer!])).toMatchObject({
      violationCount: 0,
      checked: 2,
    });
  });

  it('finds the answer of a call in the next file', () => {
    const [call, answer, ...read] = operations('old w put 1 1-3', 'new r get _ 4-5');
    expect(checked([call!, { ...answer!, file: 'new' }, ...read]).violationCount).toBe(1);
  });

  it('is that of the evidence, which keeps files, lines and times', () => {
    const events = operations('a r get _ 30-40', 'a w put 1 10-20');
    expect(evidenceOf(checked(events))).toEqual([...events.slice(2), ...events.slice(0, 2)]);
  });

  it.each([
    [['a w put 1 5-4'], 'the time of client w runs backwards, from 5 to 4 ms'],
    [['a w put 1 5-6', 'a w get 1 1-2'], 'the time of client w runs backwards, from 6 to 1 ms'],
    [['a w put 1 5-6', 'a r get _ 1-'], 'each of them needs "atMs"'],
    [['a w put 1 5-', 'a r get _ 1-2'], 'each of them needs "atMs"'],
  ])('is never guessed: %j', (lines, message) => {
    expect(() => checked(operations(...lines))).toThrow(message);
  });
});

it('an answer to a get without a value is an error of the trace', () => {
  const [call] = operations('a r get _');
  expect(() => checked([call!, { type: 'answered', client: 'r', file: 'a' }])).toThrow('has no "value"');
});
