import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { wilson } from '../../../src/shared/basics/proportion';
import { summarise } from '../../../src/lab/trial/summary';
import { sweepAsJson, sweepAsLines, sweepAsMap } from '../../../src/main/cli/printed/sweep';
import { sweepIn } from './raftLab';

const SIMULATED = '--engine simulation';

describe('the flags of a sweep', () => {
  it('define one axis per --vary, by its command-line name or its name in files', () => {
    const { name, axes, stop, heartbeat } = sweepIn(
      `${SIMULATED} --vary election-timeout=150-155,150-200..150-300/100 --vary latency=1..21/10`,
    );
    expect(axes).toEqual([
      { parameter: 'electionTimeout', values: ['150-155', '150-200', '150-300'] },
      { parameter: 'latency', values: ['1', '11', '21'] },
    ]);
    expect({ name, stop, heartbeat }).toEqual({
      name: 'election-timeout by latency',
      stop: { trials: 1000 },
      heartbeat: 'proportional',
    });
    expect(sweepIn('--vary preVote=off,on').stop).toEqual({ trials: 100 });
  });

  it('set when a cell ends, and how the heartbeat is chosen for all cells', () => {
    expect(sweepIn(`${SIMULATED} --vary loss=0,5% --precision p99:20`).stop).toEqual({
      downtime: 'p99',
      halfWidthMs: 20,
      minTrials: 100,
      maxTrials: 20_000,
    });
    const given = `${SIMULATED} --vary loss=0,5% --precision 0.01 --trials 5000 --heartbeat 40`;
    expect(sweepIn(given)).toMatchObject({
      stop: { halfWidth: 0.01, minTrials: 100, maxTrials: 5000 },
      heartbeat: 'fixed',
      base: { cluster: { heartbeatMs: 40 } },
    });
  });

  it.each([
    ['', /needs --vary NAME=VALUES/],
    ['--vary latency', /--vary must be NAME=VALUES.*"latency"/],
    ['--vary latency=', /--vary must be NAME=VALUES/],
    ['--vary colour=1', /NAME is one of failure, kind, nodes, election-timeout/],
    ['--vary latency=5..1/1', /never reaches its end/],
    ['--vary latency=soon', /"soon" is not a delay/],
    ['--vary election-timeout-max=100', /^The cell with Maximum election timeout 100 ms is invalid/],
  ])('are refused in a sentence: %s', (vary, problem) => {
    expect(() => sweepIn(`${SIMULATED} ${vary}`)).toThrow(problem);
  });
});

it('the table of a sweep has a unit only where its values have none of their own', () => {
  const sweep = sweepIn(`${SIMULATED} --vary latency=1,2 --vary heartbeat=20%,50%`);
  const summary = summarise([], null);
  const cells = [0, 1, 2, 3].map(
    (cell) => ({ cell, values: [], state: 'waiting', problem: null, summary }) as const,
  );
  const data = { sweepId: '', startedAt: '', sweep, complete: false, cells, cellsDone: 0, trialsDone: 0 };
  expect(stripVTControlCharacters(sweepAsMap(data, '', 200))).toContain(
    'rows: Latency, ms · columns: Heartbeat\n',
  );
});

it('a sweep over ranges marks the recommended one in its table, its lines and its JSON', () => {
  const sweep = sweepIn(`${SIMULATED} --latency 15 --vary election-timeout=150-300,150-500,150-950`);
  const empty = summarise([], null);
  const cells = [460, 455, 729].map((p99, cell) => ({
    cell,
    values: [sweep.axes[0]!.values[cell]!],
    state: 'done' as const,
    problem: null,
    summary: {
      ...empty,
      trials: 1000,
      clean: 1000,
      splitVoteRate: wilson([59, 12, 2][cell], 1000),
      downtimeMs: { ...empty.downtimeMs, p99 },
    },
  }));
  const data = {
    sweepId: 'id',
    startedAt: '2026-11-20T08:00:00.000Z',
    sweep,
    complete: true,
    cells,
    cellsDone: 3,
    trialsDone: 3000,
  };
  const table = stripVTControlCharacters(sweepAsMap(data, 'folder', 200));
  expect(table).toMatch(
    /Recommended range.*\n *150–500 ms with .* p99 downtime of 455 ms \(more trials could/,
  );
  expect(table).toMatch(
    /\n *On a bad day \(twice the latency, jitter, 10 ms writes\), 150–500 ms has [89]\.\d% split votes and a p99 downtime of 7\d\d ms\./,
  );
  expect(table).not.toContain('1% or less');
  expect(sweepAsLines(data).match(/^\S+(?=.*Recommended)/gm)).toEqual(['election-timeout=150-500']);
  expect(JSON.parse(sweepAsJson(data, 'folder')).recommended).toMatchObject([
    { cell: 1, maxMs: 500, badDay: { writeMs: 10, spuriousPerDay: expect.closeTo(0, 0) } },
  ]);
});
