// @module-tag slow
import { afterEach, expect, it, vi } from 'vitest';
import { LaneLog } from '../../../src/renderer/state/cluster/laneLog';
import { electionTrace } from '../../../src/renderer/widgets/history/electionTrace';
import { historyChart } from '../../../src/renderer/widgets/history/historyChart';
import { historySvg } from '../../../src/renderer/widgets/history/historySvg';
import { Script } from './script';

afterEach(() => void vi.restoreAllMocks());

/** Starts a term every `everyMs` from 1 s on. */
function repeated(everyMs: number, untilMs: number, inTerm: (script: Script, term: number) => void) {
  const script = new Script();
  for (let atMs = 1000, term = 2; atMs < untilMs; atMs += everyMs, term++) inTerm(script.until(atMs), term);
  return script.until(untilMs);
}
const split = (script: Script, term: number) => {
  for (const id of [1, 2, 3]) script.become(id, 'candidate', term);
  script.vote(4, 1, term).vote(5, 2, term);
};
/** Each term has no leader for 10 ms. */
const flap = (script: Script, term: number) => {
  const winner = 1 + (term % 5);
  script.become(winner, 'candidate', term);
  for (const id of [1, 2, 3, 4, 5]) if (id !== winner) script.vote(id, winner, term);
  script.until(script.nowMs + 10).become(winner, 'leader', term);
};
const cutOff = (script: Script, term: number) => script.become(4, 'candidate', term).vote(5, 4, term);

it.each([
  ['split votes', split, 20],
  ['changing leaders', flap, 20],
  ['three leaders per second', flap, 300],
  ['a minority’s elections', cutOff, 20],
])(
  'after two minutes of %s, a redraw reads no vote and few terms, and draws few shapes',
  (_, inTerm, everyMs) => {
    const script = repeated(everyMs, 120_000, inTerm);
    const section = script.buffers.sections[0]!;
    expect(section.facts.length).toBeLessThanOrEqual(20_000);
    const facts = vi.spyOn(section, 'facts', 'get');
    const spans = vi.spyOn(LaneLog.prototype, 'spans');
    const { body } = historySvg(script.scene(), 600, 240);
    expect(facts).not.toHaveBeenCalled();
    expect(spans.mock.results.flatMap(({ value }) => value).length).toBeLessThan(400);
    expect(body.flatMap(({ children }) => children).length).toBeLessThan(80);
  },
);

it('a storm is one outage with an exact count, and one band per node', () => {
  const script = repeated(20, 31_000, split).elect(2, 1502, [1, 3, 4, 5]).until(35_000);
  expect(script.outages()).toEqual(['no leader · 1500 split votes · 30.0 s']);
  expect(script.lane(2)).toEqual([
    '0: follower, term 1',
    '1000: candidate, terms 2–1501',
    '31000: leader, term 1502',
  ]);
});

it('a storm that is older than the plot names only the terms that are still known', () => {
  const script = repeated(100, 101_000, split);
  expect(script.outages()).toEqual(['no leader · 648 split votes · ≥ 65.0 s']);
  expect(script.lane(2)).toEqual(['36000: candidate, terms 352–1001']);
});

it('a count says that it is a lower bound if the window missed votes', () => {
  const script = repeated(100, 3000, (script, term) => {
    if (term === 10) script.missed = { fromMs: script.nowMs, toMs: script.nowMs };
    else split(script, term);
  });
  expect(script.outages()).toEqual(['no leader · ≥ 18 split votes · 2000 ms']);
});

it('quickly changing leaders are summed up exactly, a later crash stands alone, and the CSV has every leader', () => {
  const script = repeated(100, 11_000, flap).crash(2).until(11_200).elect(3, 102, [1, 4, 5]).until(13_000);
  expect(script.outages()).toEqual(['no leader 100 times · 1000 ms', 'crash B · 200 ms']);
  expect(script.lane(1)[1]).toBe('1000: changing roles, terms 2–100');
  const { rows } = historyChart(script.scene()).data();
  expect(rows.filter((row) => row[3] === 'leader')).toHaveLength(102);
});

it('the timeline of a storm has only its last terms', () => {
  const { section, outages } = repeated(20, 31_000, split).scene().episodes[0]!;
  expect(electionTrace({ section, outage: outages[0]! })).toMatchObject({
    fromMs: 30_400,
    toMs: 31_000,
    leaderless: { isLowerBound: true },
  });
});
