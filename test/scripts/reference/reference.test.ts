// @module-tag slow
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { COMMANDS } from '../../../src/main/cli/commands';
import { commandsPage } from './commandsPage';
import { jsonSamples } from './jsonSamples';
import { keysPage } from './keysPage';

it('docs/keys.md is up to date (npm run reference writes it)', async () => {
  await expect(keysPage()).toMatchFileSnapshot('../../../docs/keys.md');
});

it('every key in docs/keys.md has a meaning', () => {
  expect(keysPage().match(/^.*\| +\|$/gm)).toBeNull();
});

it('docs/commands.md is up to date (npm run reference writes it)', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-lab-reference-'));
  vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'runs'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, force: true });
  });
  const samples = await jsonSamples(folder);
  const withoutSample: string[] = [];
  for (const [name, { load }] of Object.entries(COMMANDS))
    if ('json' in (await load()).flags && !samples.has(name)) withoutSample.push(name);
  // watch needs a running etcd, so its sample is in docs/watch.md.
  expect(withoutSample).toEqual(['watch']);
  await expect(await commandsPage(samples)).toMatchFileSnapshot('../../../docs/commands.md');
});
