import { expect, it } from 'vitest';
import { inRoom } from '../../../src/shared/basics/characters';

it.each([
  ['us-east', 7, 'us-east'],
  ['us-east-1', 7, 'us-eas…'],
  ['two words', 5, 'two…'],
  ['👩‍👩‍👧👩‍👩‍👧👩‍👩‍👧', 3, '👩‍👩‍👧👩‍👩‍👧👩‍👩‍👧'],
  ['👩‍👩‍👧👩‍👩‍👧👩‍👩‍👧', 2.5, '👩‍👩‍👧…'],
  ['abc', 0.4, 'a…'],
])('inRoom shortens %j to a width of %d characters as %j', (written, room, shown) => {
  expect(inRoom(written, room)).toBe(shown);
});
