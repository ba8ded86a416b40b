import { describe, expect, it } from 'vitest';
import { darkRules, ink, seriesColour } from '../../../src/shared/figures/look';
import { tokens } from './tokens';

describe('figures use the window’s colours', () => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8])('for line %d, in the light and dark themes', (number) => {
    const { light, dark } = tokens.get(`node-${number}`)!;
    expect(ink(seriesColour(number - 1))).toBe(light);
    expect(darkRules('svg')).toContain(`svg [stroke="${light}"]{stroke:${dark}}`);
  });
});
