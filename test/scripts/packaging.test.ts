import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { withoutEmptySigningVariables } from '../../scripts/lib/packaging.mjs';

it('electron-builder gets no empty signing variable', () => {
  const kept = { APPLE_TEAM_ID: 'TEAM', CSC_IDENTITY_AUTO_DISCOVERY: 'false', OTHER: '' };
  const empty = { CSC_LINK: '', CSC_KEY_PASSWORD: ' ', WIN_CSC_LINK: '', APPLE_ID: '' };
  expect(withoutEmptySigningVariables({ ...kept, ...empty })).toEqual(kept);
});

it('the release workflow gives Apple’s secrets to macOS alone', async () => {
  const { jobs } = parse(await readFile('.github/workflows/release.yml', 'utf8')) as {
    jobs: { installers: { steps: { if?: string; env?: object }[] } };
  };
  const conditions = jobs.installers.steps
    .filter(({ env }) => /secrets\.(CSC|APPLE)_/.test(JSON.stringify(env ?? {})))
    .map((step) => step.if);
  expect(conditions).toEqual(["runner.os == 'macOS'"]);
});
