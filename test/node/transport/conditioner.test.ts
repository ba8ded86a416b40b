import { describe, expect, it } from 'vitest';
import { NO_DELAY } from '../../../src/shared/delays/distribution';
import { seededRandom } from '../../../src/node/random';
import { decide, LinkConditioner } from '../../../src/node/transport/conditioner';

const clear = { cut: false, loss: 0, lossBursts: null, delay: NO_DELAY, duplicate: 0 };
const neverDrawn = () => {
  throw new Error('a link without conditions draws nothing');
};

describe('one datagram on a link', () => {
  it('goes at once when there are no conditions, without a draw', () => {
    expect(decide(clear, neverDrawn)).toEqual([0]);
  });

  it('vanishes when the link is cut', () => {
    expect(decide({ ...clear, cut: true }, neverDrawn)).toEqual([]);
  });

  it('is always lost at loss 1, and one in four times at 0.25', () => {
    const random = seededRandom(1);
    const lost = (loss: number) =>
      Array.from({ length: 10_000 }, () => decide({ ...clear, loss }, random)).filter((d) => d.length === 0)
        .length;
    expect(lost(1)).toBe(10_000);
    expect(lost(0.25)).toBeGreaterThan(2300);
    expect(lost(0.25)).toBeLessThan(2700);
  });

  it('takes a fixed delay', () => {
    expect(decide({ ...clear, delay: { kind: 'fixed', ms: 15 } }, neverDrawn)).toEqual([15]);
  });

  it('when duplicated, arrives twice, each copy with its own delay', () => {
    const delay = { kind: 'uniform', minMs: 10, maxMs: 20 } as const;
    const delays = decide({ ...clear, delay, duplicate: 1 }, seededRandom(1));
    expect(delays).toHaveLength(2);
    expect(delays[0]).not.toBe(delays[1]);
    for (const ms of delays) expect(ms).toSatisfy((d: number) => d >= 10 && d < 20);
  });

  it('fares the same with the same seed', () => {
    const delay = { kind: 'normal', meanMs: 5, sdMs: 2 } as const;
    const fate = () => {
      const random = seededRandom(9);
      return Array.from({ length: 100 }, () =>
        decide({ cut: false, loss: 0.2, delay, duplicate: 0.1 }, random),
      );
    };
    expect(fate()).toEqual(fate());
  });
});

describe('the links of a node', () => {
  it('deliver immediately until rules are set', () => {
    expect(new LinkConditioner(neverDrawn).delaysOf({ type: 'AppendEntries', to: 2 }, 0)).toEqual([0]);
  });

  it('take new rules at the given time, neither before nor after', () => {
    const links = new LinkConditioner(neverDrawn);
    links.schedule([{ ...clear, to: 2, cut: true }], 100);
    expect(links.delaysOf({ type: 'AppendEntries', to: 2 }, 99.999)).toEqual([0]);
    expect(links.delaysOf({ type: 'AppendEntries', to: 2 }, 100)).toEqual([]);
    expect(links.delaysOf({ type: 'AppendEntries', to: 3 }, 100)).toEqual([0]);
  });

  it('apply rules in order of their times, not of arrival; for equal times the last wins', () => {
    const links = new LinkConditioner(neverDrawn);
    const delayed = (ms: number) => [{ ...clear, to: 2, delay: { kind: 'fixed', ms } as const }];
    links.schedule(delayed(30), 300);
    links.schedule(delayed(10), 100);
    links.schedule(delayed(19), 100);
    links.schedule(delayed(20), 200);
    expect(
      [100, 199, 200, 250, 300].map((at) => links.delaysOf({ type: 'AppendEntries', to: 2 }, at)[0]),
    ).toEqual([19, 19, 20, 20, 30]);
  });

  it('apply rules that arrive in time order, each at its own time', () => {
    const links = new LinkConditioner(neverDrawn);
    for (const ms of [10, 20, 30]) {
      links.schedule([{ ...clear, to: 2, delay: { kind: 'fixed', ms } }], 10 * ms);
    }
    expect([99, 100, 200, 300].map((at) => links.delaysOf({ type: 'AppendEntries', to: 2 }, at)[0])).toEqual([
      0, 10, 20, 30,
    ]);
  });

  it('keep the rule of a link that new rules do not name', () => {
    const links = new LinkConditioner(neverDrawn);
    links.schedule([{ ...clear, to: 2, cut: true }], 0);
    links.schedule([{ ...clear, to: 3, cut: true }], 1);
    expect(links.delaysOf({ type: 'AppendEntries', to: 2 }, 2)).toEqual([]);
  });

  it('lose datagrams in bursts, which continue when other conditions of the link change', () => {
    const links = new LinkConditioner(seededRandom(3));
    const lossBursts = { meanGapMs: 300, meanLengthMs: 100, loss: 1 };
    const fates = Array.from({ length: 100_000 }, (_, ms) => {
      // A new rule, as when some other link is cut or mended.
      links.schedule([{ ...clear, to: 2, lossBursts: { ...lossBursts } }], ms);
      return links.delaysOf({ type: 'AppendEntries', to: 2 }, ms).length === 0;
    });
    const begins = fates.filter((lost, i) => lost && fates[i - 1] === false).length;
    expect(fates.filter((lost) => lost).length / fates.length).toBeCloseTo(0.25, 1);
    expect(fates.length / begins).toBeGreaterThan(340);
    expect(fates.length / begins).toBeLessThan(460);
    links.schedule([{ ...clear, to: 2 }], 100_000);
    expect(
      Array.from({ length: 5000 }, (_, ms) => links.delaysOf({ type: 'AppendEntries', to: 2 }, 100_000 + ms)),
    ).not.toContainEqual([]);
  });
});
