import { spawnSync } from 'node:child_process';
import { copyFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeEach, describe, expect, it } from 'vitest';
import { CODE_CACHE, makeCodeCache } from '../../scripts/lib/codeCache.mjs';
import { codeCacheArgument } from '../../src/shared/cluster/control/codeCacheFolder';
import { folderForTest } from '../folders';
import { configOf, NodeProcess } from './nodeProcess';

const OUT = fileURLToPath(new URL('../../out/', import.meta.url));

/** Loads the program as a node does, and says whether V8 took the cache: true, false, or null without one. */
const LOADER = `
  const vm = require('node:vm');
  vm.Script = class extends vm.Script {
    constructor(source, options) {
      super(source, options);
      console.log(options.cachedData === undefined ? null : !this.cachedDataRejected);
    }
  };
  require('./node.cjs');
`;

let folder: string;

/** A build of its own, with this for a cache; null: without one. */
async function buildWith(cache: Uint8Array | null): Promise<string> {
  const main = join(folder, 'main');
  for (const name of ['node.cjs', 'raftNode.cjs']) await copyFile(join(OUT, 'main', name), join(main, name));
  if (cache !== null) await writeFile(join(folder, CODE_CACHE), cache);
  return main;
}

function loadedFrom(main: string, ...args: string[]): string {
  return spawnSync(process.execPath, ['-e', LOADER, '--', ...args], {
    cwd: main,
    encoding: 'utf8',
  }).stdout.trim();
}

beforeEach(async () => {
  folder = folderForTest();
  await mkdir(join(folder, 'main'));
});

describe('a node’s program', () => {
  it('is loaded from the code cache that was built', () => {
    expect(loadedFrom(join(OUT, 'main'))).toBe('true');
  });

  it('wins an election from the code cache alone, so nothing is compiled during one', async () => {
    const main = await buildWith(await readFile(join(OUT, CODE_CACHE)));
    const program = join(main, 'raftNode.cjs');
    // V8 tells a source by its length alone, and asks for it when it has to compile.
    await writeFile(program, ' '.repeat((await readFile(program, 'utf8')).length));
    const node = new NodeProcess(join(main, 'node.cjs'));
    try {
      const { port } = await node.start(configOf({ durability: 'memory' }));
      node.send({ type: 'peers', ports: [[1, port]] });
      await node.until(() => node.status?.role === 'leader');
      expect(node.status).toMatchObject({ votedFor: 1, leader: 1 });
    } finally {
      await node.kill();
    }
  });

  it('is compiled from source if V8 rejects the cache', async () => {
    expect(loadedFrom(await buildWith(Buffer.from('the cache of another V8')))).toBe('false');
  });

  it('still starts a node if V8 rejects the cache', async () => {
    const node = new NodeProcess(join(await buildWith(Buffer.from('the cache of another V8')), 'node.cjs'));
    try {
      expect(await node.start(configOf({ durability: 'memory' }))).toMatchObject({ type: 'listening' });
    } finally {
      await node.kill();
    }
  });

  it('is loaded from a cache that the first node creates', async () => {
    const main = await buildWith(null);
    expect(loadedFrom(main)).toBe('null');
    expect(loadedFrom(main)).toBe('true');
  });

  it('is loaded from a cache in the folder that its arguments name', async () => {
    const main = await buildWith(null);
    expect(loadedFrom(main, codeCacheArgument(folder))).toBe('null');
    expect(loadedFrom(main, codeCacheArgument(folder))).toBe('true');
    expect(await readdir(main)).toEqual(['node.cjs', 'raftNode.cjs']);
  });
});

it('a node that cannot start fails the build', async () => {
  const main = await buildWith(null);
  await writeFile(join(main, 'raftNode.cjs'), 'process.exit(3);');
  await expect(makeCodeCache(folder)).rejects.toThrow('exit code 3');
});
