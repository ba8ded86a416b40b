import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../src/node/random';
import { BurstyLinks } from '../../../src/node/transport/burstyLinks';

/** What the link loses of 200,000 datagrams, one each millisecond. */
function fates(given: { meanGapMs: number; meanLengthMs: number; loss: number }): boolean[] {
  const links = new BurstyLinks(seededRandom(4));
  return Array.from({ length: 200_000 }, (_, ms) => links.loses(1, given, ms));
}

const shareOf = (fate: readonly boolean[]) => fate.filter((lost) => lost).length / fate.length;

describe('loss in bursts (Gilbert and Elliott)', () => {
  it('loses the share of time in bursts, times the loss within them', () => {
    expect(Math.abs(shareOf(fates({ meanGapMs: 90, meanLengthMs: 10, loss: 1 })) - 0.1)).toBeLessThan(0.015);
    expect(Math.abs(shareOf(fates({ meanGapMs: 30, meanLengthMs: 70, loss: 0.5 })) - 0.35)).toBeLessThan(
      0.015,
    );
  });

  it('has bursts and gaps of the lengths that were asked for', () => {
    const fate = fates({ meanGapMs: 300, meanLengthMs: 100, loss: 1 });
    const begins = fate.filter((lost, i) => lost && fate[i - 1] === false).length;
    // A burst and a gap take 400 ms together; of those shorter than a millisecond some are not seen.
    expect(fate.length / begins).toBeGreaterThan(360);
    expect(fate.length / begins).toBeLessThan(440);
  });

  it('starts in a burst with the long-run probability, independently per directed link', () => {
    const bursts = { meanGapMs: 300, meanLengthMs: 100, loss: 1 };
    const firstOf = (seed: number) => {
      const links = new BurstyLinks(seededRandom(seed));
      return [1, 2, 3].map((link) => links.loses(link, bursts, 5000));
    };
    const first = Array.from({ length: 4000 }, (_, seed) => firstOf(seed));
    for (const link of [0, 1, 2])
      expect(Math.abs(shareOf(first.map((fate) => fate[link]!)) - 0.25)).toBeLessThan(0.015);
    expect(Math.abs(shareOf(first.map(([there, back]) => there! && back!)) - 1 / 16)).toBeLessThan(0.015);
  });

  it('restarts when the burst settings change', () => {
    const lasting = { meanGapMs: 1e9, meanLengthMs: 1e9, loss: 1 };
    const anew: Record<string, (links: BurstyLinks, ms: number) => boolean> = {
      forgotten: (links, ms) => {
        if (ms % 2 === 0) links.clear();
        return links.loses(1, lasting, ms);
      },
      others: (links, ms) => links.loses(1, { ...lasting, meanGapMs: 1e9 - Math.floor(ms / 2) }, ms),
    };
    for (const loses of Object.values(anew)) {
      const links = new BurstyLinks(seededRandom(2));
      const states = Array.from({ length: 50 }, (_, ms) => loses(links, ms));
      expect(new Set(states)).toEqual(new Set([true, false]));
      for (let ms = 0; ms < 50; ms += 2) expect(states[ms]).toBe(states[ms + 1]);
    }
  });
});
