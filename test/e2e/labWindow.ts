import { readFile } from 'node:fs/promises';
import { parse } from 'csv-parse/sync';
import type { Browser, Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { newPage } from './support';

export type Row = Record<string, string>;

/** Waits for an event in the list of all events. The status bar shows only the latest, which a frame may skip. */
export async function expectEvent(page: Page, text: RegExp | string): Promise<void> {
  // Unlike a click, a dispatched event leaves the focus where it is.
  const toggleList = () => page.locator('footer.status .events').dispatchEvent('click');
  await toggleList();
  await expect.poll(() => page.getByRole('complementary', { name: 'Events' }).innerText()).toMatch(text);
  await toggleList();
}

/** What a user does in the window, and reads there. */
export class LabWindow {
  /** Uncaught exceptions and console errors. */
  readonly errors: string[] = [];

  protected constructor(readonly page: Page) {
    page.on('pageerror', ({ message }) => this.errors.push(message));
    page.on('console', (message) => {
      if (message.type() === 'error') this.errors.push(message.text());
    });
  }

  /** In a new browser profile, so nothing comes from the browser's own storage. */
  static async open(browser: Browser, url: string): Promise<LabWindow> {
    const page = await newPage(browser, { viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });
    const window = new LabWindow(page);
    await page.goto(url);
    await page.getByText(/leads term \d+/).waitFor();
    return window;
  }

  /** The name of the run on screen, which is among the details of the enlarged card. */
  get subject(): Locator {
    return this.field('Shown run');
  }

  get verdict(): Locator {
    return this.field('Comparison').getByRole('status');
  }

  /** The measured rows of the table of ranges. */
  get ranges(): Locator {
    return this.field('Ranges').locator('tbody tr:not(.predicted)').getByRole('button');
  }

  /** The large figure of the answer, if it is measured. */
  get measuredRate(): Locator {
    return this.field('Split-vote rate')
      .filter({ has: this.page.getByText('Measured', { exact: true }) })
      .locator('.figure strong');
  }

  field(label: string): Locator {
    return this.page.getByLabel(label, { exact: true });
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  async set(label: string, value: string | number): Promise<void> {
    await this.field(label).fill(String(value));
    await this.field(label).press('Enter');
  }

  async choose(item: string | RegExp): Promise<void> {
    await this.page.getByRole('menuitem', { name: item }).first().click();
    await this.page.getByRole('menu').waitFor({ state: 'detached' });
  }

  async measure(trials: number): Promise<void> {
    await this.button('Measurement options').click();
    await this.page.getByRole('group', { name: 'Crash mode' }).getByText('kill').click();
    const before = await this.subject.textContent();
    await this.set('Trials', trials);
    // A short measurement can start and end between two frames, so only its result is certain to appear.
    await expect
      .poll(() => this.subject.textContent())
      .toSatisfy((text: string | null) => text !== before && /^(Run|\d+ runs)\s/.test(text ?? ''));
  }

  /** The rows of the CSV that a button saves. */
  export(button: string | RegExp): Promise<Row[]> {
    return this.saved(() => this.button(button).click());
  }

  /** The rows of the trials CSV of the result on screen. */
  async exportTrials(): Promise<Row[]> {
    // The chart says when the run has loaded.
    await this.page.getByRole('img', { name: /^Downtime after/ }).waitFor();
    await this.button('More export options').click();
    return this.exportItem(/^Trials/);
  }

  /** The rows of the CSV that a shortcut saves. */
  exportByKey(key: string): Promise<Row[]> {
    return this.saved(() => this.page.keyboard.press(key));
  }

  async exportTable(): Promise<Row[]> {
    await this.button('More export options').click();
    return this.exportItem(/^Table/);
  }

  /** The rows of the CSV that an item of the open menu saves. */
  exportItem(item: RegExp): Promise<Row[]> {
    return this.saved(() => this.choose(item));
  }

  /** The rows of the CSV that an action saves. */
  async saved(click: () => Promise<void>): Promise<Row[]> {
    return parse<Row>(await readFile(await this.savedPath(click), 'utf8'), { columns: true });
  }

  protected async savedPath(click: () => Promise<void>): Promise<string> {
    const download = this.page.waitForEvent('download');
    await click();
    return (await download).path();
  }
}
