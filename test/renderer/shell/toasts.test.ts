import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { useDeletions } from '../../../src/renderer/state/view/deletions';
import { useToastStore } from '../../../src/renderer/state/view/toastStore';

const shown = (): string[] => useToastStore().toasts.map(({ text }) => text);

beforeEach(() => {
  vi.useFakeTimers();
  setActivePinia(createPinia());
  return () => vi.useRealTimers();
});

describe('toasts', () => {
  it('are limited to three, and one with Undo outlasts informational ones', () => {
    const toasts = useToastStore();
    toasts.undoable('Wide deleted', () => undefined);
    for (const text of ['one', 'two', 'three']) toasts.done(text);
    expect(shown()).toEqual(['Wide deleted', 'two', 'three']);
  });
});

describe('deletions', () => {
  it('in a row share one toast, restart its timer, and are undone together', () => {
    const restored: (readonly string[])[] = [];
    const tell = useDeletions('run', (undoTokens) => restored.push(undoTokens));
    for (const name of ['a', 'b', 'c', 'd']) {
      tell(name, `${name}~1`);
      vi.advanceTimersByTime(6000);
    }
    expect(shown()).toEqual(['4 runs deleted']);
    useToastStore().toasts[0]?.action?.run();
    expect(restored).toEqual([['a~1', 'b~1', 'c~1', 'd~1']]);
  });

  it('after the toast has closed get a new toast', () => {
    const restored: (readonly string[])[] = [];
    const tell = useDeletions('run', (undoTokens) => restored.push(undoTokens));
    tell('a', 'a~1');
    vi.advanceTimersByTime(60_000);
    expect(shown()).toEqual([]);
    tell('b', 'b~1');
    expect(shown()).toEqual(['b deleted']);
    useToastStore().toasts[0]?.action?.run();
    expect(restored).toEqual([['b~1']]);
  });
});
