import type { Page } from 'playwright-core';
import { it } from 'vitest';
import { expectAccessible, loadAxe } from './axe';
import { setUpLab } from './setUp';
import { newPage } from './support';

/** What axe-core finds on each screen and panel, in both themes: nothing that keeps somebody from using it. */
let page: Page;

setUpLab({}, async ({ lab, browser }) => {
  page = await newPage(browser, { viewport: { width: 1280, height: 800 } });
  await page.goto(lab.url);
  await page.getByText(/leads term \d+/).waitFor();
  await loadAxe(page);
});

/** What opens over a screen or in the place of a part of it: how one comes there, and away again. */
const PANELS: Readonly<
  Record<string, { readonly open: () => Promise<void>; readonly leave: () => Promise<void> }>
> = {
  'the logs, with an entry open': {
    async open() {
      await page.keyboard.press('l');
      await page.getByText(/^entries \d/).waitFor();
      await page.getByRole('application', { name: 'Entries of all logs' }).focus();
      await page.keyboard.press('End');
      await page.keyboard.press('Enter');
      await page
        .getByText(/on disk since/)
        .first()
        .waitFor();
    },
    async leave() {
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await page.keyboard.press('l');
    },
  },
  'all keys': {
    open: () => press('?', 'Shortcuts work when no text field has focus.'),
    leave: closeDialog,
  },
  'the safety checks of a trace': {
    async open() {
      await page.getByRole('button', { name: /^safety checks/ }).click();
      await page.getByLabel('Trace', { exact: true }).setInputFiles({
        name: 'trace.jsonl',
        mimeType: 'application/jsonl',
        buffer: Buffer.from(TWO_LEADERS),
      });
      await page.getByText('trace.jsonl: 2 events.').waitFor();
    },
    async leave() {
      await page.getByRole('button', { name: 'The running cluster' }).click();
      await closeDialog();
    },
  },
  'the Sites dialog': {
    async open() {
      await page.getByRole('button', { name: 'Sites: one site' }).click();
      await page.getByRole('button', { name: 'Two regions' }).click();
      await page.getByText(/loses the majority/).waitFor();
    },
    leave: closeDialog,
  },
  'a ring with sites': {
    async open() {
      await page.getByRole('button', { name: 'Sites: one site' }).click();
      await page.getByRole('button', { name: 'Three zones' }).click();
      await page.getByRole('button', { name: 'Apply' }).click();
      await page.getByRole('img', { name: /^Site zone-a/ }).waitFor();
    },
    async leave() {
      await page.getByRole('button', { name: 'Undo settings change' }).click();
      await page.getByRole('img', { name: /^Site zone-a/ }).waitFor({ state: 'detached' });
    },
  },
  'a scenario': {
    async open() {
      await press('o', 'Open file');
      await page.getByRole('button', { name: /^A split vote between/ }).click();
      const ready = page.locator('[aria-label="Lesson"] .primary[aria-disabled="false"]');
      await ready.waitFor();
      await page.getByRole('button', { name: /^Step 1 of 4/ }).click();
      await page.locator('[aria-current="step"].held').waitFor();
      await ready.waitFor();
    },
    async leave() {
      await page.getByRole('button', { name: 'Leave' }).click();
      await page.getByRole('button', { name: 'Live', exact: true }).click();
      await page
        .getByText(/leads term \d+/)
        .first()
        .waitFor();
    },
  },
};

const TWO_LEADERS = ['a', 'b'].map((node) => `{"type":"becameLeader","node":"${node}","term":1}\n`).join('');

async function press(key: string, shows: string): Promise<void> {
  await page.keyboard.press(key);
  await page.getByText(shows).waitFor();
}

async function closeDialog(): Promise<void> {
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

it.each([
  ['Live', /^Compare with /],
  ['Experiments', 'Saved sweeps'],
  ['Advisor', 'Which system'],
  ['Diagnose', 'Why did my cluster'],
  ['Runs', 'No runs yet'],
])('%s passes the accessibility checks', async (screen, shows) => {
  await page.getByRole('button', { name: screen, exact: true }).click();
  await page.getByText(shows).first().waitFor();
  await expectAccessible(page);
});

it('the list of published experiments passes the accessibility checks', async () => {
  await page.getByRole('button', { name: 'Experiments', exact: true }).click();
  await page.getByRole('button', { name: /^Published experiments/ }).click();
  await page.getByText('More randomness').first().waitFor();
  await expectAccessible(page);
});

it('a verdict with its rollout passes the accessibility checks', async () => {
  await page.getByRole('button', { name: 'Advisor', exact: true }).click();
  await page.getByRole('button', { name: 'etcd', exact: true }).click();
  await page.getByLabel('Elections observed').fill('12');
  await page.keyboard.press('Enter');
  await page.getByText('recommended, 3000 ms').waitFor();
  await expectAccessible(page);
});

it.each(Object.entries(PANELS))('%s passes the accessibility checks', async (_, { open, leave }) => {
  await page.getByRole('button', { name: 'Live', exact: true }).click();
  await open();
  await expectAccessible(page).finally(leave);
});
