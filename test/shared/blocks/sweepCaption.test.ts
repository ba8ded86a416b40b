import { describe, expect, it } from 'vitest';
import { sweepCaption } from '../../../src/shared/blocks/sweepCaption';
import { METRICS, metricOf } from '../../../src/shared/results/metrics';
import { sweepAnswer, UNFINISHED } from '../../../src/shared/sweep/answer';
import { gridSize } from '../../../src/shared/sweep/grid';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { base, cell, summary } from '../sweep/grid';

const metric = metricOf('split', METRICS);
const cluster = { ...base.cluster, nodes: 7, latency: { kind: 'fixed', ms: 3 }, heartbeatMs: 30 };

function shown(parameter: string, values: string, each = summary(5, 100, 400)) {
  const axes = [{ parameter, values }];
  const sweep = sweepSchema.parse({ base: { ...base, cluster }, axes, heartbeat: 'proportional' });
  const cells = Array.from({ length: gridSize(sweep.axes) }, (_, i) => cell(i, each, sweep));
  return { sweep, cells, metric };
}

describe('the caption of a sweep’s picture', () => {
  it.each([
    ['timeoutWidth', '150,300', '7 nodes, minimum election timeout 150 ms, heartbeat 30 ms'],
    ['electionTimeoutMax', '300,500', '7 nodes, minimum election timeout 150 ms, heartbeat 30 ms'],
    [
      'electionTimeoutMin',
      '150,300',
      '7 nodes, timeout range width 150 ms, heartbeat 20% of the minimum timeout',
    ],
    ['nodes', '3,5', 'election timeout 150–300 ms, heartbeat 30 ms'],
  ])('names what stays fixed while %s varies', (parameter, values, fixed) => {
    const [first] = sweepCaption(shown(parameter, values), '', true);
    expect(first).toBe(`Leader crash, ${fixed}, 200 trials in simulation.`);
  });

  it('has the screen’s whole answer, with its warnings', () => {
    const widths = shown('timeoutWidth', '150,300', { ...summary(5, 100, 400), capped: 2 });
    const { headline, why } = sweepAnswer(widths.sweep, widths.cells, metric, false)!;
    const caption = sweepCaption(widths, '', false).join(' ');
    for (const part of [headline, why, UNFINISHED, 'Without jitter', 'reached the time cap'])
      expect(caption).toContain(part);
  });

  it('names the assumptions of a sweep that has no answer', () => {
    expect(sweepCaption(shown('nodes', '5'), '', true)[0]).toMatch(/latency 3 ms, write .*PreVote off/);
  });

  it('explains the terms that it uses, and those that their meanings use', () => {
    const terms = (about: string) =>
      sweepCaption(shown('nodes', '3,5'), about, true)
        .join(' ')
        .match(/(Unstable|Fragile|Unproven|Bad day):/g);
    expect(terms('None is fragile.')).toEqual(['Fragile:', 'Bad day:']);
    expect(terms('')).toBeNull();
  });
});
