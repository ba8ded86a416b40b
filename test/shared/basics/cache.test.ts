import { expect, it, vi } from 'vitest';
import { cached, LruCache } from '../../../src/shared/basics/cache';

it.each([0, null])('a cached %s is computed only once', (value) => {
  const [store, compute] = [new Map(), vi.fn(() => value)];
  expect([cached(store, 'a', compute), cached(store, 'a', compute)]).toEqual([value, value]);
  expect(compute).toHaveBeenCalledOnce();
});

it('a full cache drops the least recently used value', () => {
  const store = new LruCache<string>(2);
  for (const key of 'abac') cached(store, key, () => key);
  expect(['a', 'b', 'c'].map((key) => store.get(key))).toEqual(['a', undefined, 'c']);
});

it('a cache with weights drops as many values as an addition needs, by what they weigh now', () => {
  const store = new LruCache<number[]>(5, ({ length }) => length);
  for (const key of 'abc') store.set(key, [0]);
  store.get('c')?.push(0, 0, 0);
  store.set('d', [0]);
  expect(['a', 'b', 'c', 'd'].map((key) => store.get(key)?.length)).toEqual([undefined, undefined, 4, 1]);
});
