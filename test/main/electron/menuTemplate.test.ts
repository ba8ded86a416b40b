import { expect, it } from 'vitest';
import { menuTemplate } from '../../../src/main/electron/menuTemplate';

const menusIn = (items) => [items, ...items.flatMap(({ submenu }) => (submenu ? menusIn(submenu) : []))];
const menus = (isMac: boolean) => menusIn(menuTemplate({ otherRunsFolders: [] }, isMac));

it('every visible item has a mnemonic that is unique in its menu', () => {
  for (const menu of menus(false)) {
    const shown = menu.filter(({ type, visible }) => type !== 'separator' && visible !== false);
    const letters = shown.map(({ label }) => /&(\w)/.exec(label)![1]!.toLowerCase());
    expect(letters).toEqual([...new Set(letters)]);
  }
});

it.each([true, false])('Quit is not the role, which would skip the question (macOS: %s)', (isMac) => {
  const items = menus(isMac).flat();
  expect(items.filter(({ role }) => role === 'quit' || role === 'appMenu')).toEqual([]);
  expect(items.filter(({ id }) => id === 'quit')).toMatchObject([{ accelerator: 'CmdOrCtrl+Q' }]);
});

it('macOS registers no key without a modifier, which text fields would lose', () => {
  const keys = menus(true)
    .flat()
    .flatMap(({ accelerator }) => accelerator ?? []);
  expect(keys.filter((key) => !key.startsWith('Cmd'))).toEqual([]);
});
