import { describe, expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { sharesInWords, whoWins, type WinShare } from '../../../src/shared/results/whoWins';
import { WinTally } from '../../../src/shared/results/wins';

const REGIONS = parsePlaces('us-east+london+singapore');
const short = (...nodes: number[]) => nodes.map((node) => ({ node, range: { minMs: 100, maxMs: 140 } }));

/** @param outcomes old leader, new leader and the number of such trials */
function told(
  outcomes,
  { kind = 'leader-crash', nodes = 5, places = null, ...conditions } = {},
  wording = {},
) {
  const tally = new WinTally();
  for (const [from, to, times] of outcomes) for (let i = 0; i < times; i++) tally.add(nodes, from, to);
  const experiment = experimentSchema.parse({
    kind,
    cluster: { ...DEFAULT_SETTINGS, nodes, places },
    conditions,
  });
  return whoWins(experiment, tally.statistics(), wording);
}

describe('the shares of all elections', () => {
  it('are absent if all nodes are alike', () => {
    expect(told([[1, 2, 10]])).toBeNull();
  });

  it('are grouped by site', () => {
    const wins = told(
      [
        [1, 4, 355],
        [4, 1, 355],
      ],
      { places: REGIONS },
    );
    expect(sharesInWords(wins)).toBe('us-east 100% (A 50%, D 50%) · london 0% (B, E) · singapore 0% (C)');
    expect(wins.preference).toBeNull();
  });

  it('add up to 100% and to each site’s share after rounding, and stay within a point', () => {
    const sum = (shares: readonly WinShare[]) =>
      shares.reduce((all, { percent }) => all + Number.parseInt(percent), 0);
    for (let nodes = 3; nodes <= 25; nodes++) {
      const outcomes = Array.from({ length: nodes }, (_, i) => [
        ((i + 1) % nodes) + 1,
        i + 1,
        7 + ((i * nodes) % 5),
      ]);
      const { groups, elections } = told(outcomes, { nodes, places: REGIONS });
      expect(sum(groups)).toBe(100);
      for (const group of groups) expect(sum(group.nodes)).toBe(sum([group]));
      for (const share of [...groups, ...groups.flatMap((group) => group.nodes)])
        expect(Math.abs(sum([share]) - (100 * share.won) / elections)).toBeLessThan(1);
    }
  });

  it('read 0% and 100% only without exception', () => {
    const wins = told(
      [
        [3, 1, 999],
        [3, 2, 1],
      ],
      { nodes: 3, nodeTimeouts: short(1) },
    );
    expect(sharesInWords(wins)).toBe('A >99% · B <1%');
  });

  it('leave out a node that is down, and use the reader’s letters', () => {
    const wins = told(
      [
        [1, 3, 5],
        [3, 1, 5],
      ],
      { down: [2], nodeTimeouts: short(3) },
      { idOf: (node: number) => node + 1 },
    );
    expect(sharesInWords(wins)).toBe('B 50% · D 50% · E 0% · F 0%');
    expect(wins.preference).toMatch(/^D won/);
  });
});

describe('the sentence on a preference', () => {
  const TURNS = [
    [1, 2, 50],
    [2, 1, 45],
    [2, 4, 5],
  ];
  const cutOff = [2, 3, 4, 5].map((to) => ({ from: 1, to, cut: true }));

  it.each([
    ['A won 90.0% of the elections in which it could stand', TURNS, { nodeTimeouts: short(1) }],
    ['A or D won 50.0% of all elections', TURNS, { nodeTimeouts: short(1, 4) }],
    [
      'A or D won 100% of all elections',
      [
        [1, 4, 9],
        [4, 1, 9],
      ],
      { nodeTimeouts: short(1, 4) },
    ],
    [
      'A or D won 75.0% of all elections',
      [
        [null, 1, 3],
        [null, 2, 1],
      ],
      { kind: 'cold-start', nodeTimeouts: short(1, 4) },
    ],
    [
      'A or D won 90.0% of all trials',
      [
        [1, 4, 9],
        [4, null, 1],
      ],
      { nodeTimeouts: short(1, 4) },
    ],
    [
      'D won 100% of the elections in which it could stand',
      [
        [2, 4, 9],
        [4, 2, 9],
      ],
      { nodeTimeouts: short(1, 4), down: [1] },
    ],
    [
      'D won 100% of the elections in which it could stand',
      [
        [2, 4, 9],
        [4, 2, 9],
      ],
      { nodeTimeouts: short(1, 4), links: cutOff },
    ],
    ['A could not stand, despite the shortest range', [[1, 2, 9]], { nodeTimeouts: short(1), leader: 1 }],
    [
      'One of the 5 preferred nodes won 100% of all elections',
      TURNS,
      { nodes: 7, nodeTimeouts: short(1, 2, 3, 4, 5) },
    ],
    [null, TURNS, { nodeTimeouts: short(1, 2, 3, 4, 5) }],
  ])('is “%s”', (sentence, outcomes, conditions) => {
    expect(told(outcomes, conditions).preference).toBe(sentence);
  });

  it('is worded as a prediction', () => {
    expect(told(TURNS, { nodeTimeouts: short(1) }, { isPredicted: true }).preference).toBe(
      'A is predicted to win 90.0% of the elections in which it can stand',
    );
  });
});
