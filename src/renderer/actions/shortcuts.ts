import { hasAppleKeys, type LabAction } from './action';

export type KeyMeaning =
  | { readonly kind: 'action'; readonly action: LabAction }
  | { readonly kind: 'selectNode'; readonly node: number }
  | { readonly kind: 'letGo' };

export interface KeyPress {
  readonly key: string;
  /** ⌘ on macOS, and Ctrl elsewhere. */
  readonly mod: boolean;
  /** A modifier that no shortcut uses: Alt, the Windows key, or Ctrl on macOS, where Ctrl+E, K and O edit text. */
  readonly otherMod: boolean;
  readonly shift: boolean;
  /** Kind of the focused element. Text fields and selects consume typed keys; buttons consume Space and Enter. */
  readonly focus: 'text' | 'select' | 'button' | 'elsewhere';
  /** Whether a menu or dialog is open, which disables all shortcuts. */
  readonly covered: boolean;
}

export const takesTypedKeys = ({ focus }: KeyPress): boolean => focus === 'text' || focus === 'select';

/** Resolves a key press to an action, a node selection or a deselection, or null if it is not a shortcut. */
export function meaningOf(press: KeyPress, actions: readonly LabAction[]): KeyMeaning | null {
  if (press.covered || press.otherMod) return null;
  const key = press.key === ' ' ? 'space' : press.key.toLowerCase();
  if (takesTypedKeys(press) && key !== 'f1' && !press.mod) return null;
  // A text field has its own Undo, and with Shift the key means Redo, which only text fields have.
  if (press.mod && key === 'z' && (press.focus === 'text' || press.shift)) return null;
  if (press.focus === 'button' && (key === 'space' || key === 'enter')) return null;
  const wanted = press.mod ? `mod+${key}` : key;
  const action = actions.find((candidate) => candidate.keys.includes(wanted));
  if (action !== undefined) return { kind: 'action', action };
  if (press.mod) return null;
  if (/^[1-9]$/.test(key)) return { kind: 'selectNode', node: Number(key) };
  return key === 'escape' ? { kind: 'letGo' } : null;
}

const TEXT_FIELDS =
  'input:not([type="checkbox"], [type="radio"], [type="range"]), textarea, select, [contenteditable]';

export function pressOf(event: KeyboardEvent): KeyPress {
  const target = event.target instanceof Element ? event.target : null;
  const field = target?.closest(TEXT_FIELDS);
  const fieldKind = field instanceof HTMLSelectElement ? 'select' : 'text';
  // Range inputs and the selected option of a segmented control do not use Space, so they do not count as buttons.
  const isButton = target?.closest(
    'button:not(.segment[data-state="on"]), a, summary, input:not([type="range"]), [role="button"], [role="slider"]',
  );
  const isApple = hasAppleKeys();
  return {
    key: event.key,
    mod: isApple ? event.metaKey : event.ctrlKey,
    otherMod: event.altKey || (isApple ? event.ctrlKey : event.metaKey),
    shift: event.shiftKey,
    // An already handled key counts as a button's, e.g. on a heatmap cell or a menu item that just closed.
    focus: field ? fieldKind : isButton || event.defaultPrevented ? 'button' : 'elsewhere',
    covered: isCovered(),
  };
}

/** Whether a menu or a dialog is open. */
export function isCovered(): boolean {
  return document.querySelector('[role="dialog"], [role="menu"]') !== null;
}

/** Whether a field that takes typed keys has the focus. */
export function isTyping(): boolean {
  return document.activeElement?.matches(TEXT_FIELDS) ?? false;
}

/**
 * Confines the browser's Undo and Redo to the focused field. A browser keeps one history for the whole page, so they
 * would otherwise edit a field that the user has left, even one under a dialog.
 */
export function confineTextUndo(event: InputEvent): void {
  const isOfHistory = event.inputType === 'historyUndo' || event.inputType === 'historyRedo';
  if (isOfHistory && event.target !== document.activeElement) event.preventDefault();
}
