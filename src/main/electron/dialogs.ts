import { BrowserWindow, dialog, type MessageBoxOptions } from 'electron';
import { onCertainQuit } from './quit';

/** Without a `cancelId`, Electron would pick a cancel button itself, which may be a destructive one. */
const NO_BUTTON = -1;

export interface Question<Button extends string> extends Pick<
  MessageBoxOptions,
  'type' | 'message' | 'detail' | 'icon'
> {
  readonly buttons: readonly Button[];
  /** The button that changes nothing. Enter, a quit and, except on macOS, Escape choose this button. */
  readonly safe: NoInfer<Button>;
}

/** Shows a message box over the window, and resolves to the chosen button. The lab keeps running meanwhile. */
export async function ask<const Button extends string>({
  buttons,
  safe,
  ...content
}: Question<Button>): Promise<Button> {
  const quitting = new AbortController();
  const dismiss = (): void => {
    quitting.abort();
  };
  const options: MessageBoxOptions = {
    ...content,
    title: 'Raft Lab',
    buttons: [...buttons],
    defaultId: buttons.indexOf(safe),
    // A button has one key on macOS, where Escape would replace Return on the button that looks like the default.
    cancelId: process.platform === 'darwin' ? NO_BUTTON : buttons.indexOf(safe),
    noLink: true,
    signal: quitting.signal,
  };
  const [window] = BrowserWindow.getAllWindows();
  const unsubscribe = onCertainQuit(dismiss);
  try {
    const shown =
      window === undefined ? dialog.showMessageBox(options) : dialog.showMessageBox(window, options);
    return buttons[(await shown).response] ?? safe;
  } finally {
    unsubscribe();
  }
}
