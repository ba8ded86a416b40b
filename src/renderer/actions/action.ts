import { nextTick, watch, type Component } from 'vue';
import { useTuningStore } from '../state/tuning/tuningStore';
import { useToastStore } from '../state/view/toastStore';
import { applyTypedText } from '../state/view/typedText';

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
  /** Whether the action runs despite invalid text in a field, as all of the group View do. */
  readonly ignoresFields?: boolean;
  /** Returns the reason why the action is unavailable now, or null if it can run. */
  blocked(): string | null;
  run(): void;
}

/**
 * Applies what was typed, and then runs an action, or shows a toast with the reason why it is unavailable. Invalid text
 * prevents an action on the cluster, which would otherwise use a value that the user meant to replace.
 */
export function perform(action: LabAction): void {
  const { isApplied, problem } = applyTypedText();
  if (action.group === 'View' || action.ignoresFields === true) runUnlessBlocked(action);
  else if (problem !== null) useToastStore().problem(problem);
  else if (isApplied) void runAfterEdit(action);
  else runUnlessBlocked(action);
}

/** A typed number of nodes starts a new cluster, for which the action is meant. */
async function runAfterEdit(action: LabAction): Promise<void> {
  const tuning = useTuningStore();
  await nextTick();
  if (tuning.isStarting)
    await new Promise((resolve) => watch(() => tuning.isStarting, resolve, { once: true }));
  runUnlessBlocked(action);
}

function runUnlessBlocked(action: LabAction): void {
  const why = action.blocked();
  if (why === null) action.run();
  else useToastStore().problem(why);
}

/** Whether a click is not the second of a double click, which would hit the button that the first one brought up. */
export const isFirstClick = ({ detail }: MouseEvent): boolean => detail < 2;

const CAPS: Readonly<Record<string, string>> = { space: 'Space', enter: 'Enter' };

/** Whether shortcuts use ⌘ in place of Ctrl. */
export const hasAppleKeys = (): boolean => /mac/i.test(navigator.userAgent);

/** Formats a keyboard shortcut for display: "K", "⌘K" or "Ctrl K", "Space". */
export function keyCap(key: string, apple = hasAppleKeys()): string {
  const [mod, letter] = key.startsWith('mod+') ? [apple ? '⌘' : 'Ctrl ', key.slice(4)] : ['', key];
  return mod + (CAPS[letter] ?? letter.toUpperCase());
}
