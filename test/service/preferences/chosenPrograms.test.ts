import { readFile, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { labBackend } from '../../../src/main/backend';
import { LabService } from '../../../src/service/labService';
import { programsFile, programsPath } from '../../../src/service/preferences/programsFile';
import { absolutePathOf } from '../../../src/service/preferences/typedPath';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { usualSettings } from '../../../src/shared/systems/measured';
import { needs } from '../../needs';
import { folderForTest } from '../../folders';

it('a typed path may start with ~, and must not be relative', () => {
  expect(absolutePathOf('~/bin/etcd')).toBe(join(homedir(), 'bin', 'etcd'));
  expect(() => absolutePathOf('bin/etcd')).toThrow('“bin/etcd” is not an absolute path');
});

it.each([
  ['linux', {}, 'home/.config'],
  ['linux', { XDG_CONFIG_HOME: 'xdg' }, 'xdg'],
  ['darwin', {}, 'home/Library/Application Support'],
  ['win32', { APPDATA: 'roaming' }, 'roaming'],
] as const)('on %s with %j, programs are recorded in %s', (platform, env, folder) => {
  expect(programsPath(platform, env, 'home')).toBe(join(folder, 'raft-lab', 'programs.json'));
});

// The stand-in for etcd is a shell script.
describe('a chosen program', needs('POSIX'), () => {
  let folder: string;
  let path: string;
  const backend = () =>
    labBackend({
      host: 'browser',
      runsFolder: folder,
      spawner: { fork: () => expect.unreachable() },
      programs: programsFile(join(folder, 'own', 'programs.json')),
      blockSleep: () => () => undefined,
    });
  const api = () => new LabService(backend()).api;
  const stored = async () =>
    JSON.parse(await readFile(join(folder, 'own', 'programs.json'), 'utf8')) as unknown;

  beforeEach(async () => {
    folder = folderForTest();
    path = join(folder, 'my etcd');
    await writeFile(path, '#!/bin/sh\necho "etcd Version: 9.9.9"\n', { mode: 0o755 });
    await api().chooseProgram({ system: 'etcd', path });
  });

  it('is stored until the choice is cleared', async () => {
    expect(await stored()).toEqual({ format: 1, programs: { etcd: path } });
    expect(await api().programs()).toContainEqual({ system: 'etcd', chosen: path, path, version: '9.9.9' });
    expect(await api().chooseProgram({ system: 'etcd', path: null })).toMatchObject({ chosen: null });
    expect(await stored()).toEqual({ format: 1, programs: {} });
  });

  it('is never taken from a runs folder, which may be from someone else', async () => {
    await api().chooseProgram({ system: 'etcd', path: null });
    await writeFile(join(folder, 'settings.json'), JSON.stringify({ format: 1, programs: { etcd: path } }));
    expect(await api().programs()).toContainEqual(expect.objectContaining({ system: 'etcd', chosen: null }));
  });

  it('is not replaced by the one on the PATH when its record is damaged', async () => {
    await writeFile(join(folder, 'own', 'programs.json'), '{ "format": 1, "prog');
    await expect(api().startCluster({ ...usualSettings('etcd'), system: 'etcd' })).rejects.toThrow(
      'programs.json is damaged',
    );
  });

  it('stays when another program is refused', async () => {
    await expect(api().chooseProgram({ system: 'etcd', path: process.execPath })).rejects.toThrow(
      'is not etcd',
    );
    expect(await stored()).toMatchObject({ programs: { etcd: path } });
  });

  it('is not replaced by the one on the PATH when it is gone', async () => {
    await rm(path);
    await expect(api().startCluster({ ...usualSettings('etcd'), system: 'etcd' })).rejects.toMatchObject({
      program: 'etcd',
      message: expect.stringContaining(`There is no program ${path}`) as string,
    });
  });

  it('is the one that a sweep records and runs', async () => {
    const sweep = sweepSchema.parse({
      base: { system: 'etcd', engine: 'processes', cluster: usualSettings('etcd') },
      axes: [{ parameter: 'nodes', values: [3] }],
    });
    const opened = await backend().sweeps.create(sweep);
    const recorded = await readFile(join(folder, 'sweeps', opened.log.sweepId, 'sweep.json'), 'utf8');
    expect(recorded).toContain('etcd 9.9.9');
    await rm(path);
    await expect(
      opened.run(
        new AbortController().signal,
        () => undefined,
        () => undefined,
      ),
    ).rejects.toThrow(path);
  });
});
