import { describe, expect, it } from 'vitest';
import { metricOf } from '../../../src/shared/results/metrics';
import { sweepAnswer } from '../../../src/shared/sweep/answer';
import { gridSize, valuesOf } from '../../../src/shared/sweep/grid';
import { metricsOf } from '../../../src/shared/sweep/readings';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { base, cell, empty, summary } from './grid';

/** @param summaryOf takes a cell's value on each axis, as numbers where they are numbers */
function answer(
  axes,
  summaryOf,
  metric = 'split',
  stabilityOf = (..._values): object | undefined => undefined,
) {
  const sweep = sweepSchema.parse({
    base,
    axes: Object.entries(axes).map(([parameter, values]) => ({ parameter, values })),
  });
  const cells = Array.from({ length: gridSize(sweep.axes) }, (_, i) => {
    const values = valuesOf(sweep.axes, i).map((value) => Number.parseFloat(value) || value);
    return { ...cell(i, summaryOf(...values), sweep), stability: stabilityOf(...values) };
  });
  return sweepAnswer(sweep, cells, metricOf(metric, metricsOf(sweep)), true);
}

/** A summary whose p99 is lowest at the best width. */
function withBest(widthMs, bestMs, errorMs = 2) {
  const p99 = 400 + Math.abs(widthMs - bestMs);
  const downtimeIntervals = {
    p50: { low: null, high: null },
    p99: { low: p99 - errorMs, high: p99 + errorMs },
  };
  return { ...summary(10, 1000, p99), downtimeIntervals };
}

describe('the answer of a sweep over ranges', () => {
  const timeoutWidth = '50,150,350,650,850,950';

  it('names each recommended range with the latencies that it is for, in any order of the values', () => {
    const { headline, why } = answer({ timeoutWidth, latency: '15,1,30,2,5' }, (width, latency) =>
      withBest(width, latency > 10 ? 350 : 150),
    );
    expect(headline).toBe(
      'Use 150–300 ms (150 ms wide) for latency 1 ms to 5 ms; 150–500 ms (350 ms wide) for latency 15 ms or 30 ms.',
    );
    expect(why).not.toMatch(/more trials|no wider/);
  });

  it('says why it leaves out a range below the current minimum, or one that only looks better', () => {
    const p99Of = { 120: 300, 150: 450, 160: 350, 300: 800 };
    const { headline, why } = answer(
      { electionTimeout: '120-300,150-300,160-400,300-600' },
      (minMs) => withBest(p99Of[minMs], 0),
      'split',
      (minMs) => ({ risk: minMs === 160 ? 'unstable' : null, isFragile: false }),
    );
    expect(headline).toBe('Use 150–300 ms.');
    expect(why).toContain(
      '120–300 ms is left out, because it starts below the current minimum of 150 ms, and so survives only shorter pauses. 160–400 ms is left out, because it is predicted not to keep a stable leader.',
    );
  });

  it('does not join latencies into a span if one between them has another range', () => {
    const { headline } = answer({ timeoutWidth, latency: '1,2,5,15' }, (width, latency) =>
      withBest(width, latency === 5 ? 350 : 150),
    );
    expect(headline).toContain('for latency 1 ms, 2 ms or 15 ms;');
  });

  it('says where the widest range won, and where no range has enough trials', () => {
    const { headline, why } = answer({ timeoutWidth: '150,350', nodes: '3,5,7' }, (width, nodes) =>
      nodes === 7 ? empty : withBest(width, nodes === 3 ? 900 : 150),
    );
    expect(headline).toBe('Use 150–300 ms (150 ms wide) for 5 nodes; 150–500 ms (350 ms wide) for 3 nodes.');
    expect(why).toContain('For 3 nodes, no wider range was tried at this minimum.');
    expect(why).toContain('No range is recommended for 7 nodes.');
    expect(why).toMatch(/Simulated · write 0 ms.*Without jitter/);
  });

  it('gives the shortest and the longest range if two other settings decide', () => {
    const { headline } = answer({ timeoutWidth, nodes: '3,5', latency: '1,30' }, (width, nodes, latency) =>
      withBest(width, nodes === 3 && latency === 30 ? 650 : 150),
    );
    expect(headline).toBe(
      'Use 150–300 ms (150 ms wide) up to 150–800 ms (650 ms wide), depending on nodes and latency. See the outlined cells.',
    );
  });

  it('says for which values no range is stable, and what to try there', () => {
    const unstable = {
      risk: 'unstable',
      hardship: { kind: 'bad-day' },
      remedy: { minMs: 200, heartbeatMs: 75 },
    };
    const { headline, why } = answer(
      { timeoutWidth, latency: '5,40' },
      (width) => withBest(width, 350),
      'split',
      (_, latency) => ({ risk: null, isFragile: false, ...(latency === 40 && unstable) }),
    );
    expect(headline).toBe('Use 150–500 ms (350 ms wide) for latency 5 ms.');
    expect(why).toContain(
      'No range is recommended for latency 40 ms: every range is predicted not to keep a stable leader on a bad day. Try a minimum of 200 ms with a heartbeat of 75 ms.',
    );
  });

  it('recommends no fragile range', () => {
    expect(
      answer(
        { timeoutWidth: '20,50' },
        (width) => withBest(width, 50),
        'split',
        () => ({ risk: null, isFragile: true }),
      ),
    ).toEqual({
      headline: 'No range is recommended.',
      why: expect.stringMatching(/^Every range ends below twice its minimum/),
    });
  });
});

describe('the answer of another sweep', () => {
  it('states the effect of its first setting, with the figures of the first and the last line', () => {
    const splits = (loss, latency) => summary(10 * latency * (loss === 0.2 ? 4 : 1), 1000);
    expect(answer({ loss: '1%,5%,20%', latency: '5,10,15' }, splits)).toEqual({
      headline: 'Changing loss from 1% to 20% raises the split-vote rate.',
      why: 'For latency 5 ms: from 5.0% to 20.0%; no clear change up to 5%. For latency 15 ms: from 15.0% to 60.0%; no clear change up to 5%. Simulated · write 0 ms · PreVote off · CheckQuorum off.',
    });
  });

  it('calls no difference an effect that chance explains', () => {
    const { headline } = answer({ heartbeat: '20,40,60' }, (ms) => summary(40 + ms / 2, 1000));
    expect(headline).toBe(
      'Changing heartbeat from 20 ms to 60 ms has no clear effect on the split-vote rate.',
    );
  });

  it('names a dip between equal ends, and warns of constant latency in large clusters', () => {
    expect(answer({ nodes: '3,5,9' }, (nodes) => summary(nodes === 5 ? 50 : 200, 1000))).toEqual({
      headline: 'Changing nodes from 3 to 9 has a mixed effect on the split-vote rate.',
      why: 'From 20.0% to 5.0% at 5, and then to 20.0%. Simulated · write 0 ms · PreVote off · CheckQuorum off. Without jitter, large clusters split fewer votes than real ones do.',
    });
  });

  it('says when its figure has no interval, and when a faster setting deposes leaders', () => {
    const means = (ms) => ({
      ...summary(0, 1000),
      downtimeMs: { ...empty.downtimeMs, mean: 300 - ms },
      calculatedSpuriousPerDay: ms > 100 ? 40 : 0,
    });
    const { headline, why } = answer({ heartbeat: '20,140' }, means, 'mean');
    expect(headline).toContain('lowers the mean downtime');
    expect(why).toMatch(/no confidence interval.*depose healthy leaders/);
  });

  it('is missing until two cells of a line have trials', () => {
    expect(answer({ nodes: '3,5' }, (nodes) => (nodes === 3 ? summary(5, 100) : empty))).toBeNull();
  });
});
