import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { setUpLab } from './setUp';
import { ARTIFACTS, newPage, QUIET } from './support';

let page: Page;

setUpLab({ cluster: QUIET }, async ({ lab, browser }) => {
  page = await newPage(browser, { viewport: { width: 1280, height: 800 } });
  await page.goto(lab.url);
  await page.getByRole('button', { name: /^safety checks/ }).click();
});

function check(name: string, lines: readonly string[]): Promise<void> {
  const buffer = Buffer.from(lines.join('\n'));
  return page.getByLabel('Trace', { exact: true }).setInputFiles({ name, mimeType: 'text/plain', buffer });
}

function operation(process: number, f: string, value: string): string[] {
  return ['invoke', 'ok'].map((type) => `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`);
}

it('a Jepsen history with a stale read shows the operations that prove it, and their place in the trace', async () => {
  const writes = Array.from({ length: 100 }, (_, value) => operation(0, 'write', `${value}`)).flat();
  await check('history.edn', [...writes, ...operation(1, 'read', '7')]);
  const dialog = page.getByRole('dialog');
  await dialog.getByText('history.edn: 202 events.').waitFor();
  await dialog
    .getByText(/read "?7"? .* no write in between explains it/)
    .first()
    .waitFor();
  await dialog.getByText('Full trace').scrollIntoViewIfNeeded();
  await expect
    .poll(() =>
      dialog.evaluate((root) =>
        Math.max(...[...root.querySelectorAll('.whole *')].map((one) => one.scrollLeft)),
      ),
    )
    .toBeGreaterThan(0);
  await page.screenshot({ path: join(ARTIFACTS, 'stale-read.png') });
});
