import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { historyChart } from '../../../src/renderer/widgets/history/historyChart';
import { historySvg } from '../../../src/renderer/widgets/history/historySvg';
import { placeLabels, textWidth } from '../../../src/renderer/widgets/history/labels';
import { sceneOf, type Scene } from '../../../src/renderer/widgets/history/scene';
import { spread } from '../../../src/renderer/widgets/history/termLines';
import { tableOf } from '../../../src/shared/figures/chartTable';
import { figureSvg } from '../../../src/shared/figures/figureSvg';
import type { SvgElement } from '../../../src/shared/figures/svg';
import type { LabFrame } from '../../../src/shared/contract/contract';
import { Script, splitVote } from './script';

const drawn = (scene: Scene) => historySvg(scene, 805, 170);
const wordsIn = (node: SvgElement | string): string[] =>
  typeof node === 'string' ? [node] : node.children.flatMap(wordsIn);
const words = (scene: Scene) => drawn(scene).body.flatMap(wordsIn);

describe('labels in a row', () => {
  const row = { left: 0, right: 400 };
  const outage = (x: number) => ({ x, texts: ['crash A · split vote · 470 ms', 'crash A'] });

  it('start at what they name, and stay inside at the right edge', () => {
    const [first, last] = placeLabels([outage(20), outage(395)], row);
    expect([first!.left, first!.text, last!.text]).toEqual([20, outage(0).texts[0], outage(0).texts[0]]);
    expect(last!.right).toBeCloseTo(400);
  });

  it('are shortened before a neighbour is omitted', () => {
    const placed = placeLabels([outage(10), outage(70), outage(130)], row);
    expect(placed.map(({ text }) => text)).toEqual(['crash A', 'crash A', outage(0).texts[0]]);
  });

  it('never overlap, leave the row or stray from what they name', async () => {
    const wish = fc.record({
      x: fc.integer({ min: 0, max: 400 }),
      texts: fc.array(fc.string({ minLength: 1, maxLength: 30 }), { minLength: 1, maxLength: 3 }),
    });
    await fc.assert(
      fc.property(fc.array(wish, { maxLength: 30 }), (wishes) => {
        const taken = { left: 150, right: 190 };
        const placed = placeLabels(wishes, row, [taken]);
        const all = [taken, ...placed].sort((a, b) => a.left - b.left);
        expect(all.every(({ left }, i) => left >= (all[i - 1]?.right ?? 0))).toBe(true);
        expect(all.at(-1)!.right).toBeLessThanOrEqual(400.001);
        for (const { left, right, text, wish } of placed) {
          expect(right - left).toBeCloseTo(textWidth(text));
          expect(Math.max(left - wish.x, wish.x - right)).toBeLessThanOrEqual(8.001);
        }
      }),
    );
  });
});

describe('the time axis', () => {
  const lengths = (script: Script) => drawn(script.scene()).pieces.map(({ fromMs, toMs }) => toMs - fromMs);

  it('starts at 10 s and grows to a minute', () => {
    const script = new Script();
    expect([2000, 24_000, 90_000].flatMap((ms) => lengths(script.until(ms)))).toEqual([
      10_000, 24_000, 60_000,
    ]);
  });

  /** A split vote, then from 20 s a comparison of two ranges that lasts 80 s. */
  function compared(): Script {
    const { buffers } = splitVote().until(20_000);
    new Script(5, buffers, 1).until(97_000);
    const second = new Script(5, buffers, 2);
    second.cluster = {
      ...second.cluster,
      settings: { ...second.cluster.settings, electionTimeoutMaxMs: 500 },
    };
    return second.until(100_000);
  }

  it('keeps the faults before a long measurement, and the measurement’s end after it', () => {
    const after = new Script(5, compared().buffers).until(105_000);
    expect(lengths(after)).toEqual([20_000, 3000, 3000, 5000]);
    expect(words(after.scene())).toEqual(
      expect.arrayContaining([
        'crash A · split vote · 470 ms',
        'a separate, measured cluster',
        '150–300 ms',
        '150–500 ms',
        '−90 s',
        'now',
      ]),
    );
  });

  it('gives a measurement a quarter of its length, however long the live history is', () => {
    const { buffers } = new Script().until(70_000);
    const { left, right } = drawn(new Script(5, buffers, 1).until(90_000).scene()).pieces.at(-1)!;
    expect((right - left) / 805).toBeCloseTo(0.26, 1);
  });

  it('keeps a measurement, but not the old live cluster, if a new live cluster follows', () => {
    const { buffers, nowMs } = compared();
    buffers.take({ nowMs, wallMs: nowMs, cluster: null } as LabFrame, nowMs);
    expect(lengths(new Script(5, buffers).until(105_000))).toEqual([3000, 3000, 5000]);
  });
});

describe('the plot', () => {
  it('names roles, terms, faults and repairs', () => {
    const script = splitVote().restart(1).until(5000).partition([2]).until(5260).elect(3, 4, [1, 4, 5]);
    script.until(8000).heal().become(2, 'follower', 4).until(10_000);
    expect(words(script.scene())).toEqual(
      expect.arrayContaining([
        'down',
        'leader, term 3',
        'old leader, still in term 3',
        'term 4',
        'restart A',
        'B isolated · 260 ms',
        'heal',
      ]),
    );
  });

  it('gives only the leader’s term among many nodes', () => {
    expect(words(new Script(25).until(10_000).scene()).filter((text) => text.includes('term'))).toEqual([
      'A leads term 1',
    ]);
  });

  it('offsets lines of term by less than half a term', () => {
    const lines = Array.from({ length: 5 }, () => ({ kind: 'line', colour: 'ink', points: [] }) as const);
    const offsets = (pxPerTerm: number) =>
      spread(lines, pxPerTerm).map(({ asidePx = 0 }) => Math.abs(asidePx));
    const pxPerTerm = 110 / 147;
    expect(Math.max(...offsets(pxPerTerm)) / pxPerTerm).toBeLessThan(0.5);
    expect(Math.max(...offsets(50))).toBe(4.5);
  });

  it('is exported with its labels', () => {
    const chart = historyChart(splitVote().scene());
    expect(figureSvg(chart, chart)).toMatch(
      /Terms and commits.*leader, term 3.*crash A · split vote · 470 ms/,
    );
  });

  it('has a CSV of roles, terms, events and commits', () => {
    const { columns, rows } = historyChart(splitVote().commit([2], 9).until(4000).scene()).data();
    expect(Object.keys(columns).join()).toBe('cluster,relative_time_s,line,role,term,commit_index,event');
    expect(rows.map((row) => row.join())).toEqual(
      expect.arrayContaining([
        'live,-2.97,,,,,crash A · split vote · 470 ms',
        'live,-2.5,B,leader,3,,',
        'live,-0.9,B,,,9,',
      ]),
    );
  });

  it('gives each row of its CSV the settings of its time', () => {
    const script = new Script().until(1020).commit([1], 1).until(2020);
    script.cluster = { ...script.cluster, settings: { ...script.cluster.settings, preVote: true } };
    script.fault('PreVote on', { kind: 'retune' }).until(3020).commit([1], 2).until(4000);
    const { rows, tested } = historyChart(script.scene()).data();
    const eras = rows.map(([, seconds], at) => [
      Number(seconds) >= -1.98,
      tested[at]?.experiment.cluster.preVote,
    ]);
    expect(new Set(eras.map(String))).toEqual(new Set(['false,false', 'true,true']));
  });

  it.each([
    [5, [4, 5], 'partition ABC / DE', 'partition D E | A B C'],
    [25, [1], 'A isolated · 180 ms', 'partition A | 24 nodes · 180 ms'],
  ])('keeps the released form of a partition of %d nodes in its CSV alone', (nodes, side, shown, saved) => {
    const chart = historyChart(new Script(nodes).until(1020).partition(side).until(1200).scene());
    expect(tableOf(chart).rows.flat()).toContain(shown);
    expect(chart.data().rows.flat()).toContain(saved);
  });

  it('has a table with a row for each event, newest first', () => {
    const { head, rows } = tableOf(historyChart(splitVote().scene()));
    expect(head).toEqual(['time', 'event', 'A', 'B', 'C', 'D', 'E', 'commit index']);
    expect(rows.map((row) => row.slice(0, 4))).toEqual([
      ['now', '', 'down', 'leader, term 3'],
      ['−1.5 s', 'B elected', 'down', 'leader, term 3'],
      ['−2 s', 'crash A · split vote · 470 ms', 'down', 'follower, term 1'],
    ]);
  });
});

it('shows a slowed cluster in its own time, and the live cluster before it in real time', () => {
  const { buffers, cluster } = new Script().until(20_000);
  for (let nowMs = 20_000; nowMs <= 52_000; nowMs += 400) {
    const followed = { serial: 1, stretch: 4, cluster, faults: [] };
    const frame = { nowMs, wallMs: nowMs, cluster, followed, facts: [], messages: [], events: [] };
    buffers.take(frame as unknown as LabFrame, nowMs);
  }
  const scene = sceneOf(buffers, { termsMode: 'lanes', commitMode: 'index', isTimed: true });
  expect(scene.episodes.map(({ fromMs, toMs, nowMs }) => [toMs - fromMs, nowMs - toMs])).toEqual([
    [20_000, 32_000],
    [6000, 0],
  ]);
  expect(historySvg(scene, 2400, 170).body.flatMap(wordsIn)).toContain(
    'a separate, measured cluster, in 4× slow motion: last 6 s of 8',
  );
});

describe('the commit latency', () => {
  function inOutage(): Scene {
    const script = new Script().until(1000);
    const commitLatencyMs = { p50: 30, p99: 40 };
    script.cluster = { ...script.cluster, commitLatencyMs, commitWait: { medianMs: null, longestMs: 2500 } };
    return script.until(2000).scene({ commitMode: 'latency' });
  }

  it('names its two lines, and its axis reaches the wait of an outage', () => {
    expect(words(inOutage())).toEqual(expect.arrayContaining(['median', 'longest wait', '2000']));
  });

  it('keeps p50 and p99 in its CSV, beside the wait', () => {
    const values = historyChart(inOutage())
      .data()
      .rows.map((row) => row.join());
    for (const line of [/p50,,,30,/, /p99,,,40,/, /longest wait,,,2500,/])
      expect(values).toContainEqual(expect.stringMatching(line));
  });
});
