import type { Component } from 'vue';
import { useToastStore } from '../state/view/toastStore';

/** Something a person can do, wherever it is offered: button, menu, key, palette or application menu. */
export interface LabAction {
  /** Its key in what `useActions` gives. */
  readonly id: string;
  readonly title: string;
  /** What it does, to the cluster first of all. */
  readonly about: string;
  readonly group: 'Faults' | 'Measure' | 'View';
  /** Single keys, or with `mod+` for ⌘ or Ctrl. The first is shown. */
  readonly keys: readonly string[];
  readonly icon: Component;
  /** It goes on while its key is held. */
  readonly repeats?: boolean;
  /** Why it cannot be done now, or null. */
  blocked(): string | null;
  run(): void;
}

/** Runs an action, or says why it cannot be done now. */
export function perform(action: LabAction): void {
  const why = action.blocked();
  if (why === null) action.run();
  else useToastStore().problem(why);
}

const CAPS: Readonly<Record<string, string>> = { space: 'Space', enter: 'Enter' };

/** How a key reads on its cap: "K", "⌘K" or "Ctrl K", "Space". */
export function keyCap(key: string, apple = /mac/i.test(navigator.userAgent)): string {
  const [mod, letter] = key.startsWith('mod+') ? [apple ? '⌘' : 'Ctrl ', key.slice(4)] : ['', key];
  return mod + (CAPS[letter] ?? letter.toUpperCase());
}
