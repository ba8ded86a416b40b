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
  /** Kind of the focused element. Text fields and selects consume typed keys; buttons consume Space and Enter. */
  readonly focus: 'text' | 'button' | 'elsewhere';
  /** Whether a menu or dialog is open, which disables all shortcuts. */
  readonly covered: boolean;
}

/** Resolves a key press to an action, a node selection or a deselection, or null if it is not a shortcut. */
export function meaningOf(press: KeyPress, actions: readonly LabAction[]): KeyMeaning | null {
  if (press.covered || press.otherMod) return null;
  const key = press.key === ' ' ? 'space' : press.key.toLowerCase();
  if (press.focus === 'text' && key !== 'f1' && (!press.mod || key === 'z')) return null;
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
  const isText = target?.closest(TEXT_FIELDS);
  // Range inputs and the selected option of a segmented control do not use Space, so they do not count as buttons.
  const isButton = target?.closest(
    'button:not(.segment[data-state="on"]), a, summary, input:not([type="range"]), [role="button"], [role="slider"]',
  );
  const isApple = hasAppleKeys();
  return {
    key: event.key,
    mod: isApple ? event.metaKey : event.ctrlKey,
    otherMod: event.altKey || (isApple ? event.ctrlKey : event.metaKey),
    // An already handled key counts as a button's, e.g. on a heatmap cell or a menu item that just closed.
    focus: isText ? 'text' : isButton || event.defaultPrevented ? 'button' : 'elsewhere',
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
