import { Menu, type BrowserWindow, type MenuItemConstructorOptions } from 'electron';

/** Offers the clipboard on a right-click in a text field or on selected text. */
export function setupContextMenu(window: BrowserWindow): void {
  window.webContents.on('context-menu', (_event, { isEditable, selectionText, editFlags }) => {
    if (!isEditable && selectionText === '') return;
    const copy: MenuItemConstructorOptions = { role: 'copy', enabled: editFlags.canCopy };
    const inField: MenuItemConstructorOptions[] = [
      { role: 'cut', enabled: editFlags.canCut },
      copy,
      { role: 'paste', enabled: editFlags.canPaste },
      { type: 'separator' },
      { role: 'selectAll', label: 'Select all', enabled: editFlags.canSelectAll },
    ];
    Menu.buildFromTemplate(isEditable ? inField : [copy]).popup({ window });
  });
}
