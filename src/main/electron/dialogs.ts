import { BrowserWindow, dialog, type MessageBoxOptions } from 'electron';
import { onCertainQuit } from './quit';

export interface Question<Button extends string> extends Pick<
  MessageBoxOptions,
  'type' | 'message' | 'detail' | 'icon'
> {
  readonly buttons: readonly Button[];
  /** The button that changes nothing. Enter and Escape choose it, and so does a quit while the dialog is open. */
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
    cancelId: buttons.indexOf(safe),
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
