import { describe, expect, it } from 'vitest';
import type { RaftEvent } from '../../../src/shared/safety/raftEvent';
import type { SafetyProperty } from '../../../src/shared/safety/violation';
import {
  applied,
  crashed,
  interleavings,
  leads,
  snapshot,
  started,
  steppedDown,
  voted,
  wrote,
} from './raftEvents';
import { check, checkLive, verdictsOf, violated, violationOf } from './violations';

type Case = readonly [name: string, events: readonly RaftEvent[]];

const CORRECT: readonly Case[] = [
  [
    'a snapshot replaces a stale longer log',
    [
      wrote('A', 1, '1a 1b 1c'),
      snapshot('A', 2),
      wrote('A', 3, '2z'),
      applied('A', 3, 2),
      wrote('B', 1, '2x 2y 2z'),
      applied('B', 3, 2),
    ],
  ],
  [
    'a node leads after a snapshot replaced its stale longer log',
    [
      wrote('A', 1, '1a 1b 1c'),
      snapshot('A', 2),
      leads('A', 3),
      wrote('A', 3, '3z'),
      wrote('B', 1, '2x 2y'),
      applied('B', 2, 2),
    ],
  ],
  [
    'a node keeps the entries after a snapshot',
    [
      wrote('A', 1, '1a 1b'),
      snapshot('A', 1),
      leads('A', 2),
      wrote('A', 3, '2c'),
      wrote('B', 1, '1a 1b'),
      applied('B', 2, 1),
    ],
  ],
  [
    'a snapshot is ahead of everything applied',
    [snapshot('A', 1e9), applied('A', 1e9, 1), leads('A', 2), wrote('B', 1, '1a'), applied('B', 1, 1)],
  ],
  [
    'a leader writes its entries again',
    [leads('A', 1), wrote('A', 1, '1a'), wrote('A', 1, '1a 1b'), steppedDown('A')],
  ],
  [
    'a node restarts with its log and applies it again',
    [wrote('A', 1, '1a 1b'), applied('A', 2, 1), started('A', 1, '1b'), applied('A', 2, 1), leads('A', 2)],
  ],
  [
    'a leader is overwritten without steppedDown',
    [leads('A', 1), wrote('A', 1, '1a'), wrote('A', 1, '2b'), leads('B', 2)],
  ],
  [
    'a leader is truncated without steppedDown',
    [leads('A', 1), wrote('A', 1, '1a'), wrote('A', 1, ''), wrote('A', 1, '2b'), leads('B', 2)],
  ],
  [
    'a leader gets older entries without steppedDown',
    [leads('A', 2), wrote('A', 1, '2b'), wrote('A', 1, '1a'), wrote('B', 1, '1a'), leads('B', 3)],
  ],
  [
    'an entry is committed two terms after it was written, and applied has no term',
    [leads('A', 1), wrote('A', 1, '1a'), applied('A', 1), leads('B', 2), wrote('C', 1, '1a'), leads('C', 3)],
  ],
];

const BROKEN: readonly (readonly [SafetyProperty, ...Case])[] = [
  [
    'leaderCompleteness',
    'the leader has stepped down',
    [wrote('A', 1, '1a'), applied('A', 1, 1), leads('B', 2), steppedDown('B')],
  ],
  [
    'leaderCompleteness',
    'the leader gets the entry later',
    [wrote('A', 1, '1a'), applied('A', 1, 1), leads('B', 2), crashed('B'), wrote('B', 1, '1a')],
  ],
  [
    'leaderCompleteness',
    'only a snapshot has the entry',
    [snapshot('A', 5), applied('A', 5, 1), snapshot('B', 3), leads('B', 2)],
  ],
  [
    'leaderCompleteness',
    'the leader has lost it',
    [wrote('A', 1, '1a'), applied('A', 1, 1), started('A'), leads('A', 2)],
  ],
  [
    'leaderCompleteness',
    'the leader discarded it with a snapshot',
    [
      wrote('A', 1, '1a 1b'),
      applied('A', 2, 1),
      wrote('B', 1, '1a 1b'),
      snapshot('B', 1),
      leads('B', 2),
      wrote('B', 2, '2c'),
    ],
  ],
  [
    'leaderCompleteness',
    'no term, and no later leader has it',
    [wrote('A', 1, '1a'), applied('A', 1), leads('B', 2)],
  ],
  [
    'leaderCompleteness',
    'no term, but a later vote',
    [wrote('A', 1, '1a'), applied('A', 1), voted('A', 2, 'B'), leads('A', 3), leads('B', 2)],
  ],
  [
    'leaderCompleteness',
    'no term, but its node led',
    [leads('A', 1), wrote('A', 1, '1a'), applied('A', 1), steppedDown('A'), leads('A', 3), leads('B', 2)],
  ],
  [
    'leaderCompleteness',
    'no term, but its node went on appending',
    [leads('A', 1), wrote('A', 1, '1a'), applied('A', 1), wrote('A', 2, '1b'), leads('A', 3), leads('B', 2)],
  ],
  ['logMatching', 'one copy is overwritten', [wrote('A', 1, '1a'), wrote('A', 1, '2c'), wrote('B', 1, '1b')]],
  ['logMatching', 'entries of term 0', [wrote('A', 1, '0a'), wrote('B', 1, '0b')]],
  [
    'logMatching',
    'a restart has the other prefix',
    [wrote('A', 1, '1a'), started('A', 0, '1a 3c'), wrote('B', 1, '2b 3c')],
  ],
  [
    'logMatching',
    'a stale suffix survives a snapshot',
    [wrote('A', 1, '1a 1b'), snapshot('A', 1), wrote('A', 3, '2z'), wrote('B', 1, '2x 2y 2z')],
  ],
  [
    'stateMachineSafety',
    'a snapshot follows',
    [
      wrote('A', 1, '1a'),
      applied('A', 1, 1),
      snapshot('B', 2),
      applied('B', 2, 2),
      wrote('C', 1, '2b'),
      applied('C', 1, 2),
    ],
  ],
  [
    'leaderAppendOnly',
    'an entry of its own term',
    [leads('A', 1), wrote('A', 1, '1a'), wrote('A', 1, '1b'), leads('B', 2)],
  ],
  ['leaderAppendOnly', 'no later term exists', [leads('A', 1), wrote('A', 1, '1a'), wrote('A', 1, '')]],
  [
    'leaderAppendOnly',
    'it goes on leading',
    [leads('A', 1), wrote('A', 1, '1a'), wrote('A', 1, ''), wrote('A', 1, '1b'), leads('B', 2)],
  ],
  [
    'leaderAppendOnly',
    'the trace records step-downs',
    [leads('A', 1), wrote('A', 1, '1a'), wrote('A', 1, ''), leads('B', 2), steppedDown('B')],
  ],
];

describe('in every interleaving', () => {
  it.each(CORRECT)('nothing is violated when %s', (_, events) => {
    for (const order of interleavings(events)) expect(violated(check(order))).toEqual([]);
  });

  it.each(BROKEN)('%s is violated: %s', (property, _, events) => {
    for (const order of interleavings(events))
      expect(violationOf(check(order), property).property).toBe(property);
  });

  it('Leader Completeness is not checked when a missing term would decide it', () => {
    const events = [wrote('A', 1, '1a'), applied('A', 1), leads('A', 3), leads('B', 2)];
    for (const order of interleavings(events))
      expect(verdictsOf(check(order)).leaderCompleteness).toBe('unchecked');
  });

  it('Leader Completeness holds when another node reveals the term of a snapshot’s entries', () => {
    const events = [
      leads('A', 1),
      leads('A', 2),
      wrote('A', 1, '2a'),
      applied('A', 1),
      leads('A', 3),
      snapshot('B', 1),
      applied('B', 1),
    ];
    for (const order of interleavings(events))
      expect(verdictsOf(check(order)).leaderCompleteness).toBe('holds');
  });

  it('a live check immediately flags a leader that lacks a committed entry', () => {
    const events = [wrote('A', 1, '1a'), applied('A', 1, 1), leads('B', 2), crashed('B')];
    for (const order of interleavings(events))
      expect(violated(checkLive(order))).toEqual(['leaderCompleteness']);
  });
});

it('entries of term 0 are checked', () => {
  expect(verdictsOf(check([wrote('A', 1, '0a'), wrote('B', 1, '0a')])).logMatching).toBe('holds');
});

it('evidence keeps the file, line and time of each event', () => {
  const events = [wrote('A', 1, '1a 1b'), applied('A', 2, 1), started('B', 0, '1a 2c'), leads('B', 3)].map(
    (event, i) => ({ ...event, file: `${event.node}.jsonl`, line: i + 1, atMs: 10 * i }),
  );
  const shown = violationOf(check(events), 'leaderCompleteness').events.slice(2);
  expect(shown).toMatchObject(events.map(({ type, file, line, atMs }) => ({ type, file, line, atMs })));
});
