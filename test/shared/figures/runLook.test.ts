import { expect, it } from 'vitest';
import { RECOMMENDED_COLOUR, runLook } from '../../../src/shared/figures/look';

it('48 compared runs differ in their looks, and none has the green of a recommendation', () => {
  const looks = Array.from({ length: 48 }, (_, i) => runLook(i));
  expect(new Set(looks.map((look) => JSON.stringify(look))).size).toBe(48);
  expect(looks.map(({ colour }) => colour)).not.toContain(RECOMMENDED_COLOUR);
});
