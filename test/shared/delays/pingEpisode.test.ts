import { describe, expect, it } from 'vitest';
import { ASSUMED_STALLS } from '../../../src/shared/cluster/machineSettings';
import { readDelayFile } from '../../../src/shared/delays/delayFile';
import { episodeWarning } from '../../../src/shared/predict/episodeWarning';
import { seededRandom } from '../../../src/node/random';

/** Round trips in ms; null for a lost ping. */
type Times = readonly (number | null)[];

const QUIET = Array.from({ length: 100 }, () => 10);
const amid = (...times: Times): Times => [...QUIET, ...times, ...QUIET];
const unix = (
  times: Times,
  host = '10.0.0.2',
  prefix: (at: number, ms: number) => string = () => '',
): string[] =>
  times.flatMap((ms, at) =>
    ms === null ? [] : `${prefix(at, ms)}64 bytes from ${host}: icmp_seq=${at + 1} ttl=64 time=${ms} ms`,
  );
const windows = (times: Times): string[] =>
  times.map((ms) =>
    ms === null ? 'Request timed out.' : `Reply from 10.0.0.2: bytes=32 time=${ms}ms TTL=57`,
  );
const episodeIn = (lines: readonly string[]) => readDelayFile(lines.join('\n'), 'latency').episode;

describe('an outage at the edge of a run', () => {
  const LOST = Array.from({ length: 30 }, () => null);
  const SUMMARY = '130 packets transmitted, 100 received, 23% packet loss, time 129000ms';

  it.each([
    ['start', [...LOST, ...QUIET]],
    ['end', [...QUIET, ...LOST]],
  ])('is an episode at its %s', (_, times) => {
    expect(episodeIn([...unix(times), SUMMARY])).toMatchObject({ lost: 30, pauseMs: 30_000 });
    expect(episodeIn(windows(times))).toMatchObject({ lost: 30, pauseMs: 120_000 });
  });

  it('is not made of losses whose place the output does not show', () => {
    const summary = 'Packets: Sent = 130, Received = 100, Lost = 30 (23% loss),';
    expect(episodeIn([...windows(QUIET), summary])).toBeUndefined();
  });
});

describe('the pause of an episode of pings', () => {
  const TWO_LOST = amid(null, null);

  it.each<[string, readonly string[], number, number]>([
    ['is the extra delay of slow replies, not their duration', unix(amid(910, 880, 860, 790)), 4, 900],
    ['counts replies that drain a queue once', unix(amid(3010, 2010, 1010)), 3, 3000],
    ['is one interval for each ping lost in a row', unix(amid(null, null, null)), 3, 3000],
    ['adds the losses before a queue that drains', unix(amid(null, 2010, 1010)), 3, 3000],
    ['ignores a single loss among slow replies', unix(amid(310, null, 310)), 3, 300],
    ['is found in a short excerpt', unix([10, 10, 910, 880, 860, 790, 10]), 4, 900],
    ['is the longest of several', unix([...amid(210, 210, 210, 210), ...amid(710, 710, 710)]), 3, 700],
    [
      'is found among jitter',
      unix(amid(910, 880, 860).map((ms, at) => (at % 3 === 0 && ms === 10 ? 60 : ms))),
      3,
      900,
    ],
    ['includes the wait for each reply on Windows', windows(TWO_LOST), 2, 8000],
    ['is found in a row of fping', [`10.0.0.2 : ${amid(510, 510).join(' ')}`], 2, 500],
    [
      'follows the interval in the summary',
      [...unix(TWO_LOST), '202 packets transmitted, 200 received, 1% packet loss, time 40200ms'],
      2,
      400,
    ],
    [
      'follows the interval in the command',
      ['$ ping -c 202 -i 0.05 a', 'PING a (10.0.0.2)', ...unix(TWO_LOST)],
      2,
      100,
    ],
    [
      'follows the interval of the timestamps',
      unix(TWO_LOST, 'a', (at, ms) => `[${(1_700_000_000 + at / 4 + ms / 1000).toFixed(6)}] `),
      2,
      500,
    ],
    [
      'is found in one of two hosts whose replies alternate',
      unix(amid(510, 510), 'a').flatMap((line, at) => [line, unix(amid(10, 10), 'b')[at]!]),
      2,
      500,
    ],
  ])('%s', (_what, lines, pings, pauseMs) => {
    expect(episodeIn(lines)).toMatchObject({ pings, pauseMs });
  });
});

it.each<[string, readonly string[]]>([
  ['isolated slow replies', unix(amid(900, 10, 900, 10, 10, 900))],
  ['a spike beside a slightly slow reply', unix(amid(900, 35))],
  ['isolated losses', unix(amid(null, 10, null))],
  [
    'a near host and then a far one',
    [
      ...unix(QUIET, 'a'),
      ...unix(
        QUIET.map(() => 300),
        'b',
      ),
    ],
  ],
])('ping output has no episode with %s', (_what, lines) => {
  expect(episodeIn(lines)).toBeUndefined();
});

it('independent delays and losses are rarely taken for an episode', () => {
  const random = seededRandom(1);
  const files = Array.from({ length: 200 }, (_, file) =>
    Array.from({ length: 500 }, () => {
      if (random() < [0, 0.005, 0.03, 0.2][file % 4]!) return null;
      return Math.round(10 + (random() < [0.01, 0.05, 0.3][file % 3]! ? -300 * Math.log(1 - random()) : 0));
    }),
  );
  expect(files.filter((times) => episodeIn(unix(times)) !== undefined).length).toBeLessThanOrEqual(3);
});

describe('the warning about an episode', () => {
  const episode = episodeIn(unix(amid(915, 880, 860, 790)));
  const stall = ASSUMED_STALLS.duration;

  it('states its assumptions, and a stall that covers it', () => {
    expect(episodeWarning(episode, { survivesPauseMs: 800, stall })).toMatch(
      /^4 pings in a row were slow \(up to 915 ms\): one episode of about 4 s, assuming one ping every 1 s\..* 905 ms, if .* one direction.* 800 ms .*--stall 910\.$/,
    );
  });

  it('is absent if the leader survives the pause', () => {
    expect(episodeWarning(episode, { survivesPauseMs: 905, stall })).toBeNull();
  });

  it('does not ask for a stall that was entered', () => {
    const warning = episodeWarning(episode, { survivesPauseMs: 800, stall: { kind: 'fixed', ms: 910 } });
    expect(warning).toMatch(/cures it\.$/);
  });
});

it.each([
  ['is too short for replies without "pipe"', 21, 595, '', '', 6000],
  ['is too short for its "pipe"', 21, 431, ', pipe 2', '', 6000],
  ['may be miscounted on a fast network', 0.3, 431, '', '', 6000],
  ['may be miscounted beside a "pipe" from errors', 0.3, 431, ', pipe 4', '', 6000],
  ['is too short for the command', 0.3, 595, '', '-i 0.2', 1200],
  ['is too short for the mean gap', 21, 501, ', ipg/ewma 21.000/21.000 ms', '', 126],
  ['fits its "pipe"', 21, 476, ', pipe 6', '', 24],
  ['fits a round interval', 0.3, 595, '', '', 30],
])(
  'six lost pings last as long as they did if the total time %s',
  (_what, ms, totalMs, end, flag, pauseMs) => {
    const lines = [
      `$ ping ${flag} a`,
      'PING a (10.0.0.2)',
      ...unix(Array(120).fill(ms).fill(null, 50, 56)),
      `120 packets transmitted, 114 received, 5% packet loss, time ${totalMs}ms`,
      `rtt min/avg/max/mdev = ${ms}/${ms}/${ms}/0.000 ms${end}`,
    ];
    const { episode, readAs } = readDelayFile(lines.join('\n'), 'latency');
    expect(episode?.pauseMs).toBe(pauseMs);
    expect(readAs.includes('total time is ignored')).toBe(episode?.isIntervalAssumed);
  },
);
