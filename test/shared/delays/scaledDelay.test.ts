import { describe, expect, it } from 'vitest';
import { distributionSchema, parseDistribution } from '../../../src/shared/delays/distribution';
import { scaledDelay } from '../../../src/shared/delays/scaledDelay';

describe('a scaled delay', () => {
  it.each([
    ['15', '150'],
    ['uniform:3:4', 'uniform:30:40'],
    ['normal:5:1', 'normal:50:10'],
    ['lognormal:5:0.5', 'lognormal:50:0.5'],
    ['exponential:5', 'exponential:50'],
    ['empirical:0.2/3', 'empirical:2/30'],
    ['15+1%:exponential:20', '150+1%:exponential:200'],
  ])('of %s is %s when ten times as long', (delay, scaled) => {
    expect(scaledDelay(parseDistribution(delay), 10)).toEqual(parseDistribution(scaled));
  });

  it('is capped at the longest delay that a node accepts', () => {
    const scaled = scaledDelay(parseDistribution('normal:10000:9000'), 30);
    expect(distributionSchema.safeParse(scaled).success).toBe(true);
  });
});
