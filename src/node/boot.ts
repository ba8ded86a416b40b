import { accessSync, constants, readFileSync, renameSync, rm, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import v8 from 'node:v8';
import { Script } from 'node:vm';
import { codeCacheFolderIn } from '../shared/cluster/control/codeCacheFolder';
import { HOST_ARGUMENT } from '../shared/cluster/control/hosted';

/**
 * This file is the entry point of a forked node. It loads the node's program with V8's code cache, to avoid compiling
 * at startup or in an election: 80 ms of CPU time from fork to ready, instead of 95. The first node that finds no cache
 * for its V8 version creates one. If the cache cannot be written, V8 compiles as usual.
 */

const PROGRAM = join(__dirname, 'raftNode.cjs');
const CACHE_FOLDER = codeCacheFolderIn(process.argv) ?? __dirname;
const CODE_CACHE = join(CACHE_FOLDER, `raftNode.${process.versions.v8}-${process.arch}.cache`);

const cached = codeCache();
// A host process never writes the code cache: its V8 flags may differ, so single nodes would reject that cache.
const script =
  cached === undefined && !process.argv.includes(HOST_ARGUMENT) && mayWrite()
    ? compileWithCache()
    : compile(cached);
const program: unknown = script.runInThisContext();
if (isProgram(program)) program(require);

function isProgram(value: unknown): value is (require: NodeJS.Require) => void {
  return typeof value === 'function';
}

function compile(cachedData?: Buffer): Script {
  const text = `(function (require) { ${readFileSync(PROGRAM, 'utf8')}\n})`;
  return new Script(text, { filename: PROGRAM, cachedData });
}

/** Compiles eagerly and writes the code cache. By default V8 compiles lazily and caches only compiled code. */
function compileWithCache(): Script {
  v8.setFlagsFromString('--no-lazy');
  const script = compile();
  // Restore the default: V8 rejects a cache created with flags that differ from those of the loading process.
  v8.setFlagsFromString('--lazy');
  // Write to a temporary file and rename it, so that nodes starting concurrently never read a partial cache.
  const part = `${CODE_CACHE}.${process.pid}`;
  try {
    writeFileSync(part, script.createCachedData());
    renameSync(part, CODE_CACHE);
  } catch {
    // The write fails on a full disk, or on Windows while another node reads the cache. The next node retries if
    // needed.
    rm(part, { force: true }, () => undefined);
  }
  return script;
}

function codeCache(): Buffer | undefined {
  try {
    return readFileSync(CODE_CACHE);
  } catch {
    return undefined;
  }
}

function mayWrite(): boolean {
  try {
    accessSync(CACHE_FOLDER, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
