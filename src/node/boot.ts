import { accessSync, constants, readFileSync, renameSync, rm, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import v8 from 'node:v8';
import { Script } from 'node:vm';
import { codeCacheFolderIn } from '../shared/cluster/control/codeCacheFolder';
import { HOST_ARGUMENT } from '../shared/cluster/control/hosted';

/**
 * A forked node starts here. It loads the node's program with V8's code cache, so that nothing is compiled at the start or
 * in the middle of an election: 80 ms of processor time from fork to ready, not 95. The first node that finds no cache for
 * its V8 makes one. Where it cannot be written, V8 compiles as usual.
 */

const PROGRAM = join(__dirname, 'raftNode.cjs');
const CACHE_FOLDER = codeCacheFolderIn(process.argv) ?? __dirname;
const CODE_CACHE = join(CACHE_FOLDER, `raftNode.${process.versions.v8}-${process.arch}.cache`);

const cached = codeCache();
// A host may have other V8 flags, and single nodes would refuse its cache.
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

/** Compiles everything: V8 usually waits until a function is called, and caches only what is compiled. */
function compileWithCache(): Script {
  v8.setFlagsFromString('--no-lazy');
  const script = compile();
  // V8 refuses a cache that was made with other flags than the next process has.
  v8.setFlagsFromString('--lazy');
  // Nodes start side by side: none may read half a cache.
  const part = `${CODE_CACHE}.${process.pid}`;
  try {
    writeFileSync(part, script.createCachedData());
    renameSync(part, CODE_CACHE);
  } catch {
    // A full disk, or Windows while another node reads the cache. The next node tries again if there is none.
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
