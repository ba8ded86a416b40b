import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { CHUNK_BYTES } from '../../src/shared/contract/diagnosing';
import { folderForSuite } from '../folders';
import { fakeEtcd, metricsPage, STATUS, status } from '../tools/watch/fakeEtcd';
import { expectAccessible, loadAxe } from './axe';
import type { LabWindow } from './labWindow';
import { setUpWindow } from './setUp';
import { ARTIFACTS, QUIET } from './support';

/** The Diagnose screen on the built lab, whose thread reads the logs. The tests follow each other. */
const SLOW_DISK = fileURLToPath(new URL('../fixtures/diagnose/incidents/etcd/etcd-17', import.meta.url));

let window: LabWindow;
let page: Page;
const scratch = folderForSuite();

setUpWindow({ cluster: QUIET }, async (started) => {
  ({ window, page } = started);
  await loadAxe(page);
});

const region = (name: string): Locator => page.getByRole('region', { name, exact: true });
const hasFocus = (locator: Locator) => locator.evaluate((element) => element === document.activeElement);

/** As from a file manager: only then does the page see folders. */
async function drop(...files: string[]): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files, dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 600, y: 300, data });
  await session.detach();
}

async function saved(control: Locator): Promise<string> {
  const download = page.waitForEvent('download');
  await control.click();
  return readFile(await (await download).path(), 'utf8');
}

it('the window diagnoses a folder that is dropped on Live', async () => {
  await drop(SLOW_DISK);
  await region('What happened')
    .getByText(/^1 election in .*fsync of 3 s on the leader/)
    .waitFor();
  expect(await region('Source').innerText()).toContain('Your browser may say “upload”');
  expect(await region('Source').innerText()).toMatch(/etcd-17\/truth\.json\s+Not used/);
  expect(await region('Elections').getByRole('list', { name: 'Log lines' }).innerText()).toMatch(
    /etcd-17\/m1\.log:\d+/,
  );
  await expectAccessible(page);
  await page.screenshot({ path: join(ARTIFACTS, 'diagnose.png') });
});

it('the terms chart labels the incident, and names the leader under the pointer', async () => {
  await region('Terms').getByText('leader stall').waitFor();
  await region('Terms').locator('canvas').hover();
  await region('Terms')
    .getByText(/term 2, won by m1$/)
    .waitFor();
  await page.mouse.move(0, 0);
  await expect.poll(() => region('Terms').innerText()).toContain('by winner');
});

it('a diagnosis exports its elections, report and replay', async () => {
  expect(await window.export('Export CSV')).toMatchObject([
    { term: '2', leader: 'm1', cause: 'startup' },
    { term: '3', leader: 'm3', cause: 'leader-stall' },
  ]);
  await window.button('More export options').click();
  expect(await saved(page.getByRole('menuitem', { name: /^Report/ }))).toMatch(
    /^<!doctype html>[^]*fsync of 3\ss/,
  );
  expect(await saved(window.button('Save file'))).toContain('engine: simulation');
});

it('a replay of the stall has elections with the current settings and none with the advised', async () => {
  await window.button('Run replay').click();
  const rows = region('Try it').locator('tbody tr');
  await expect
    .poll(() => Promise.all([rows.first().innerText(), rows.last().innerText()]))
    .toEqual([
      'Current · Election timeout 900–1900 ms, PreVote off\t200\t200',
      'Advised · Election timeout 4500–9500 ms, PreVote on\t200\t0',
    ]);
});

it('the keyboard steps through timelines and returns to the election shown last', async () => {
  await window.button('Open timeline').press('Enter');
  await page.getByRole('dialog', { name: 'Term 3, won by m3' }).waitFor();
  await expectAccessible(page);
  await page.keyboard.press('PageUp');
  await page.getByRole('dialog', { name: 'Term 2, won by m1' }).waitFor();
  await page.keyboard.press('Escape');
  await expect.poll(() => hasFocus(window.button('Term 2, won by m1'))).toBe(true);
});

it('Diagnose lists the known formats, and no result, for a file that is not a log', async () => {
  await window.button('Remove all').click();
  await window.button('Paste').click();
  await window.field('Text').fill('Dear team,\nthe cluster is slow.');
  await window.button('Add').click();
  await page
    .getByRole('alert')
    .getByText(/etcd[^]*Consul/)
    .waitFor();
  expect(await region('What happened').count()).toBe(0);
  await expectAccessible(page);
});

it('Diagnose reads every line of a multi-chunk log and of a compressed log', async () => {
  const [m1, m2] = await Promise.all(
    ['m1', 'm2'].map((name) => readFile(join(SLOW_DISK, `${name}.log`), 'utf8')),
  );
  const last = `${m1!.trimEnd().split('\n').at(-1)!}\n`;
  const long = m1! + last.repeat((3 * CHUNK_BYTES) / last.length);
  const paths = [join(scratch, 'm1.log'), join(scratch, 'm2.log.gz')] as const;
  await writeFile(paths[0], long);
  await writeFile(paths[1], gzipSync(m2!));
  await window.field('Log files').setInputFiles(paths);
  await region('What happened').waitFor();
  const files = await region('Source').innerText();
  for (const text of [long, m2!])
    expect(files).toContain(`of ${text.trimEnd().split('\n').length} lines read`);
});

it('Diagnose shows the remedy for a cause stated in the log, then the lines that state it', async () => {
  await window.button('Remove all').click();
  await drop(fileURLToPath(new URL('../fixtures/diagnose/stated-causes/etcd-expired', import.meta.url)));
  await region('What to do')
    .getByText(/^Check the dates of the peer/)
    .waitFor();
  expect(await region('Warnings and errors').innerText()).toMatch(
    /An expired peer certificate · 8 lines[^]*x509/,
  );
  await expectAccessible(page);
});

it('Diagnose watches a cluster, and keeps its address across a reload', async () => {
  let raftTerm = '3';
  const { address } = await fakeEtcd({
    [STATUS]: () => status({ raftTerm }),
    '/metrics': () => [200, metricsPage()],
  });
  await window.button('Watch etcd').click();
  await page.getByText('TLS and authentication').click();
  await window.field('Endpoints').fill(address);
  await window.button('Start watching').click();
  await page.getByText(`${address} leads term 3`).waitFor();
  raftTerm = '4';
  await page.getByText(`${address} leads term 4: elected`).waitFor();
  await window.button('Stop watching').click();
  await region('Summary')
    .getByText(/^raft-lab advise --for etcd/)
    .waitFor();
  await expectAccessible(page);
  await page.reload();
  await page.getByText('Watch a running etcd cluster').waitFor();
  expect(await window.field('Endpoints').inputValue()).toBe('');
});
