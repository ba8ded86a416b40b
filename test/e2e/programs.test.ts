import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { etcd } from '../../src/lab/systems/etcd';
import { findProgram } from '../../src/lab/systems/program';
import { LabWindow } from './labWindow';
import { ARTIFACTS, launchChromium, QUIET, serveLab } from './support';
import { needs } from '../needs';
import { folderForTest } from '../folders';

it(
  'a missing program leads to the dialog, and the one chosen there is run and recorded',
  needs('etcd', 'POSIX'),
  async () => {
    const folder = folderForTest();
    const home = join(folder, `etcd-v9.9.9-${'linux_amd64_'.repeat(12)}`, '<b>my tools');
    const program = join(home, 'etcd');
    await mkdir(home, { recursive: true });
    const script = `#!/bin/sh
[ "$1" = --version ] && exec echo "etcd Version: 9.9.9"
touch "$0.ran"
exec '${(await findProgram(etcd)).path}' "$@"
`;
    await writeFile(program, script, { mode: 0o755 });
    const settings = { format: 1, programs: { etcd: join(folder, 'gone') } };
    await mkdir(join(folder, '.config/raft-lab'), { recursive: true });
    await writeFile(join(folder, '.config/raft-lab/programs.json'), JSON.stringify(settings));
    const lab = await serveLab({ keptFolder: folder, cluster: QUIET });
    onTestFinished(async () => {
      await lab.end();
    });
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const { page } = await LabWindow.open(browser, lab.url);
    const restart = page.getByRole('button', { name: 'Start 3 members of etcd' });

    await page.getByText('More settings').click();
    await page.getByLabel('System', { exact: true }).selectOption('etcd');
    await restart.click();
    await page.getByRole('button', { name: 'Choose program…' }).click();
    const row = page.getByRole('dialog', { name: 'Programs' }).getByRole('region', { name: 'etcd' });
    await row.getByText(/There is no program .*gone/).waitFor();
    await row.getByRole('textbox').fill(process.execPath);
    await row.getByRole('textbox').press('Enter');
    await row.getByText(/Not saved\. .* is not etcd/).waitFor();
    await page.screenshot({ path: join(ARTIFACTS, 'programs-refused.png') });
    await row.getByRole('textbox').fill(` "${program}" `);
    await row.getByRole('button', { name: 'Apply' }).click();
    await row.getByText(`Using version 9.9.9 at ${program}`).waitFor();
    expect(await page.getByRole('dialog').evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.screenshot({ path: join(ARTIFACTS, 'programs-dark.png') });
    await page.keyboard.press('Escape');

    await restart.click();
    await expect.poll(() => readdir(home)).toContain('etcd.ran');
    await page.getByText('Three members of etcd').waitFor();
    await page.getByRole('banner').getByRole('button', { name: 'Measure', exact: true }).click();
    const recorded = async () => {
      const files = await readdir(folder, { recursive: true });
      return readFile(
        join(
          folder,
          files.find((file) => file.endsWith('experiment.json'))!,
        ),
        'utf8',
      );
    };
    await expect.poll(recorded).toContain('etcd 9.9.9');
  },
);
