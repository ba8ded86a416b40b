import type { Component } from 'vue';
import { useToastStore } from '../state/view/toastStore';

/** A user action, shared by buttons, menus, keyboard shortcuts and the command palette. */
export interface LabAction {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly group: 'Faults' | 'Measure' | 'View';
  /** Keyboard shortcuts: single keys, or prefixed with `mod+` for ⌘ or Ctrl. The first one is displayed. */
  readonly keys: readonly string[];
  readonly icon: Component;
  /** Whether the action repeats while its key is held down. */
  readonly repeats?: boolean;
  /** Returns the reason why the action is unavailable now, or null if it can run. */
  blocked(): string | null;
  run(): void;
}

/** Runs an action, or shows a toast with the reason why it is unavailable. */
export function perform(action: LabAction): void {
  const why = action.blocked();
  if (why === null) action.run();
  else useToastStore().problem(why);
}

/** Whether a click is not the second of a double click, which would hit the button that the first one brought up. */
export const isFirstClick = ({ detail }: MouseEvent): boolean => detail < 2;

const CAPS: Readonly<Record<string, string>> = { space: 'Space', enter: 'Enter' };

/** Formats a keyboard shortcut for display: "K", "⌘K" or "Ctrl K", "Space". */
export function keyCap(key: string, apple = /mac/i.test(navigator.userAgent)): string {
  const [mod, letter] = key.startsWith('mod+') ? [apple ? '⌘' : 'Ctrl ', key.slice(4)] : ['', key];
  return mod + (CAPS[letter] ?? letter.toUpperCase());
}
