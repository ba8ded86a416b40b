import type { Page, WebSocketRoute } from 'playwright-core';
import { afterEach, expect, it } from 'vitest';
import { expectEvent, LabWindow } from './labWindow';
import { setUpLab } from './setUp';
import { newPage, QUIET } from './support';

/** A person types at four keys per second, while the lab changes under the field. Each test continues from the last. */
let page: Page;
let other: LabWindow;
let socket: WebSocketRoute;
let isOffline = false;

const KEY_MS = 250;
const field = (name: string, on = page) => on.getByRole('textbox', { name, exact: true });
const latency = (on = page) => field('Latency, one way', on);
const type = (text: string) => page.keyboard.type(text, { delay: KEY_MS });

setUpLab({ cluster: QUIET }, async ({ lab, browser }) => {
  page = await newPage(browser, { viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });
  await page.routeWebSocket('**/ws', (route) => {
    socket = route;
    if (isOffline) void route.close();
    else route.connectToServer();
  });
  await page.goto(lab.url);
  await page.getByText(/leads term \d+/).waitFor();
  other = await LabWindow.open(browser, lab.url);
});
afterEach(async () => {
  // As shortcuts, a digit would select a node and a full stop would pause the view.
  expect(await page.locator('.node.selected, .chip.held').count()).toBe(0);
});

async function begin(name: string, text: string): Promise<void> {
  await field(name).click({ clickCount: 3 });
  await type(text);
}

/** The other window shows only what the lab reports. */
async function expectLatency(ms: string): Promise<void> {
  await expect.poll(() => latency(other.page).inputValue()).toBe(ms);
  expect(await latency().inputValue()).toBe(ms);
}

async function startMeasuring(): Promise<void> {
  await other.button('Measurement options').click();
  await other.page.getByRole('group', { name: 'Crash mode' }).getByText('kill').click();
  await other.set('Trials', 5000);
  await page.getByRole('button', { name: 'Stop', exact: true }).waitFor();
}

async function stopMeasuring(): Promise<void> {
  await other.button('Stop').click();
  await page.getByRole('button', { name: 'Stop', exact: true }).waitFor({ state: 'detached' });
}

it.each([
  ['3', '0.3'],
  ['4', '0.625'],
  ['3', '10.0625'],
])('a latency that is typed through a restart with %s nodes runs as %s ms', async (nodes, ms) => {
  await begin('Nodes', nodes);
  await begin('Latency, one way', `${ms}\n`);
  await expect.poll(() => other.page.locator('[data-node]').count()).toBe(Number(nodes));
  await expectLatency(ms);
});

it('a field keeps its keys while a second window changes the same setting and the node count', async () => {
  await begin('Latency, one way', '0.');
  await other.set('Latency, one way', 7);
  await expectEvent(page, '→ 7 ms');
  await field('Nodes', other.page).fill('5');
  await other.page.keyboard.press('Enter');
  await expect.poll(() => page.locator('[data-node]').count()).toBe(5);
  await type('4\n');
  await expectLatency('0.4');
});

it('a field that is left unedited does not undo the change of a second window', async () => {
  await latency().click();
  await other.set('Latency, one way', 2);
  await expectEvent(page, '0.4 ms → 2 ms');
  await page.keyboard.press('Enter');
  await expect.poll(() => latency().inputValue()).toBe('2');
});

it('a field keeps its keys through the start and the end of a measurement', async () => {
  await begin('Latency, one way', '0');
  await startMeasuring();
  await type('.');
  await stopMeasuring();
  await type('7\n');
  await expectLatency('0.7');
});

it('values that are entered during a measurement apply when it ends', async () => {
  await startMeasuring();
  await begin('Latency, one way', '0.9\n');
  await begin('to', '420\n');
  await page.getByText('Your change applies when the measurement ends.').waitFor();
  expect(await latency(other.page).inputValue()).toBe('0.7');
  await stopMeasuring();
  await expectLatency('0.9');
  expect(await field('to', other.page).inputValue()).toBe('420');
});

it('a field keeps its keys through a reconnection, and a value that is entered meanwhile applies afterwards', async () => {
  await begin('to', '5');
  isOffline = true;
  await socket.close();
  await page.getByText('The lab is not responding.').waitFor();
  await type('50\n');
  await page.getByText('Your change applies when the lab responds again.').waitFor();
  await begin('Latency, one way', '0.');
  isOffline = false;
  await page.getByText('The lab is not responding.').waitFor({ state: 'detached' });
  await type('2\n');
  await expectLatency('0.2');
  expect(await field('to', other.page).inputValue()).toBe('550');
});

it('closing a tab applies the value that was being typed', async () => {
  // Playwright relays the messages of `page` through that page itself, so its closing could lose the last one.
  await field('to', other.page).fill('640');
  await other.page.close({ runBeforeUnload: true });
  await expect.poll(() => field('to').inputValue()).toBe('640');
});
