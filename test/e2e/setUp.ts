import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { LabWindow } from './labWindow';
import { ENDED_WELL, launchChromium, serveLab, type ServedLab, type ServeOptions } from './support';

interface Started {
  readonly lab: ServedLab;
  readonly browser: Browser;
}

/** Starts a lab and a browser for all tests of a file. The file fails unless the lab ends well. */
export function setUpLab(options: ServeOptions, prepare: (started: Started) => unknown): void {
  let lab: ServedLab;
  let browser: Browser;
  beforeAll(async () => {
    lab = await serveLab(options);
    browser = await launchChromium();
    await prepare({ lab, browser });
  });
  afterAll(async () => {
    await browser.close();
    expect(await lab.end()).toBe(ENDED_WELL);
  });
}

/** `setUpLab` with an open window, whose page must log no error. */
export function setUpWindow(
  options: ServeOptions,
  prepare: (started: Started & { window: LabWindow; page: Page }) => unknown,
): void {
  let window: LabWindow;
  // Closing hooks run in reverse order, so the last check follows the end of the lab.
  for (const hook of [afterEach, afterAll])
    hook(() => {
      expect(window.errors).toEqual([]);
    });
  setUpLab(options, async ({ lab, browser }) => {
    window = await LabWindow.open(browser, lab.url);
    await prepare({ lab, browser, window, page: window.page });
  });
}
