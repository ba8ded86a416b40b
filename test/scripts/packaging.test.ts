import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { readPackageArguments } from '../../scripts/lib/packageArguments.mjs';
import { electronDistOf, withoutEmptySigningVariables } from '../../scripts/lib/packaging.mjs';
import { needs } from '../needs';
import { folderForTest } from '../folders';

it.for([
  ['darwin', 'Electron.app/Contents/MacOS/Electron'],
  ['linux', 'electron'],
] as const)(
  'on %s, the folder that contains %s is packaged, also through a link',
  needs('POSIX'),
  async ([platform, name]) => {
    const folder = folderForTest();
    const [dist, link] = [join(folder, 'dist'), join(folder, 'link')];
    const binary = join(dist, name);
    await mkdir(dirname(binary), { recursive: true });
    await writeFile(binary, '');
    await symlink(binary, link);
    expect([electronDistOf(binary, platform), electronDistOf(link, platform)]).toEqual([dist, dist]);
  },
);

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

it.each([
  ['', 'linux', '', false],
  ['tar.gz', 'linux', '--linux dir', true],
  ['deb appimage deb', 'linux', '--linux deb AppImage', false],
  ['dmg', 'darwin', '--mac dmg', false],
  ['exe', 'win32', '--win nsis', false],
] as const)('the targets "%s" on %s reach electron-builder as "%s"', (line, platform, flags, isArchived) => {
  const { targetFlags, wantsArchive } = readPackageArguments(line.match(/\S+/g) ?? [], platform);
  expect([targetFlags.join(' '), wantsArchive]).toEqual([flags, isArchived]);
});

it.each([
  ['rpm', 'linux', 'Unknown target "rpm".'],
  ['deb dmg', 'linux', 'The target dmg can be built only on macOS.'],
  ['tar.gz', 'win32', 'The target tar.gz can be built only on Linux.'],
  ['--check deb', 'linux', 'takes no target'],
  ['--target deb', 'linux', 'accepts only targets or --check'],
] as const)('npm run package -- %s is refused on %s', (line, platform, problem) => {
  expect(() => readPackageArguments(line.split(' '), platform)).toThrow(
    expect.objectContaining({ exitCode: 2, message: expect.stringContaining(problem) }),
  );
});
