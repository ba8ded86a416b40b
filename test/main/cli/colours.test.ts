import { expect, it } from 'vitest';
import { hasColours } from '../../../src/terminal/io/colours';

it.each([
  ['a terminal', true, true, {}],
  ['a terminal in CI', true, true, { CI: 'true' }],
  ['a pipe', false, undefined, {}],
  ['a pipe in CI', false, undefined, { CI: 'true' }],
  ['a dumb terminal', false, true, { TERM: 'dumb' }],
  ['a terminal with NO_COLOR', false, true, { NO_COLOR: '1', FORCE_COLOR: '1' }],
  ['a terminal with FORCE_COLOR=0', false, true, { FORCE_COLOR: '0' }],
  ['a pipe with FORCE_COLOR', true, undefined, { FORCE_COLOR: '1' }],
])('output to %s is coloured: %s', (_, expected, isTTY, env) => {
  expect(hasColours({ isTTY }, env)).toBe(expected);
});
