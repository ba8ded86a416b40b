import fs from 'node:fs';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { resolve } from 'node:path';

/*
 * Preloaded with `--import`, this makes a process on Linux or macOS behave as on Windows in the ways that matter to the
 * lab. Signals and files are always imitated. IMITATE chooses among the rest: `timeouts`, `naps` and `platform`, without
 * which the lab has to measure its timers.
 */

const TICK_MS = 15.625;
const imitated = (process.env['IMITATE'] ?? 'timeouts,naps,platform').split(',');

// Timeouts and blocking waits end at the next tick of the system's clock.
/** @param {number} ms */
function untilTick(ms) {
  const nowMs = Number(process.hrtime.bigint()) / 1e6;
  return Math.ceil((nowMs + ms) / TICK_MS) * TICK_MS - nowMs;
}
const [sleep, block] = [setTimeout, Atomics.wait.bind(Atomics)];
/** @param {() => void} action @param {unknown[]} rest */
function coarseSleep(action, ms = 1, ...rest) {
  return sleep(action, Math.round(untilTick(Math.max(1, ms))), ...rest);
}
/** @param {Int32Array} cell @param {number} index @param {number} value */
function coarseBlock(cell, index, value, ms = Infinity) {
  return block(cell, index, value, ms > 0 ? untilTick(Math.ceil(ms)) : 0);
}
if (imitated.includes('timeouts')) Object.assign(globalThis, { setTimeout: coarseSleep });
if (imitated.includes('naps')) Object.assign(Atomics, { wait: coarseBlock });

// Only signals that end a process exist.
const require = createRequire(import.meta.url);
const { ChildProcess } = await import('node:child_process');
for (const owner of [process, ChildProcess.prototype]) {
  Reflect.set(
    owner,
    'kill',
    new Proxy(/** @type {() => boolean} */ (Reflect.get(owner, 'kill')), {
      apply(original, self, given) {
        if (given.includes('SIGSTOP') || given.includes('SIGCONT')) throw systemError('ENOSYS', 'kill');
        return /** @type {boolean} */ (Reflect.apply(original, self, given));
      },
    }),
  );
}

// An open file cannot be replaced, nor its folder moved. A virus scanner holds each path when it is first asked for.
const { rename, rm } = fs.promises;
/** @type {Set<string>} */
const scanned = new Set();
/** @param {import('node:fs').PathLike} path @param {string} syscall */
function scan(path, syscall) {
  if (scanned.delete(String(path))) return;
  scanned.add(String(path));
  throw systemError('EBUSY', syscall);
}
fs.promises.rename = async (from, to) => {
  const [source, target] = [resolve(String(from)), resolve(String(to))];
  if (openFiles().some((path) => path === target || path.startsWith(`${source}/`)))
    throw systemError('EPERM', 'rename');
  scan(from, 'rename');
  await rename(from, to);
};
fs.promises.rm = async (path, options) => {
  scan(path, 'unlink');
  await rm(path, options);
};
syncBuiltinESMExports();

if (imitated.includes('platform')) {
  // Node's own modules read the platform as they load.
  for (const name of ['dgram', 'net', 'os', 'readline', 'tty', 'worker_threads']) require(`node:${name}`);
  Object.defineProperty(process, 'platform', { value: 'win32' });
}

/** Known on Linux only. */
function openFiles() {
  const folder = '/proc/self/fd';
  return (fs.existsSync(folder) ? fs.readdirSync(folder) : []).flatMap((fd) => {
    try {
      return [fs.readlinkSync(`${folder}/${fd}`)];
    } catch {
      return []; // Closed meanwhile.
    }
  });
}

/** @param {string} code @param {string} syscall */
function systemError(code, syscall) {
  return Object.assign(new Error(`${code}: imitated, ${syscall}`), { code, syscall });
}
