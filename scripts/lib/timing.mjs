import { readFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';

/** @typedef {{ readonly name: string, readonly elapsedMs: number, readonly processorMs: number }} Timed */

const COSTLIEST_FILES = 10;
/** Linux reports processor time in hundredths of a second. */
const TICK_MS = 10;
const COUNTS_CHILDREN = process.platform === 'linux';

/** The processor time of this process so far, ms. On Linux, the time includes the child processes that have ended. */
export function processorTimeMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + (COUNTS_CHILDREN ? childrenTimeMs() : 0);
}

function childrenTimeMs() {
  const stat = readFileSync('/proc/self/stat', 'utf8');
  // Fields 16 and 17 of proc_pid_stat(5). Field 2 is the program's name in parentheses, which may contain spaces.
  const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(14);
  return TICK_MS * (Number(user) + Number(system));
}

/**
 * The processor's model, the times of each stage, and the files that took the most processor time.
 *
 * @param {readonly Timed[]} stages
 * @param {readonly Timed[]} files
 */
export function timingLines(stages, files) {
  const costliest = files.toSorted((a, b) => b.processorMs - a.processorMs).slice(0, COSTLIEST_FILES);
  return [
    `Processor: ${availableParallelism()} × ${cpus()[0]?.model.trim() ?? 'unknown model'}\n`,
    COUNTS_CHILDREN ? '' : 'On this system, processor time excludes child processes.\n',
    table('stage (some run in parallel)', stages),
    table('costliest files', costliest),
  ].join('');
}

/** @param {string} title @param {readonly Timed[]} rows */
function table(title, rows) {
  const cell = (/** @type {number} */ ms) => `${Math.round(ms / 1000)} s`.padStart(9);
  const lines = rows.map(
    ({ name, elapsedMs, processorMs }) => `${cell(processorMs)}${cell(elapsedMs)}  ${name}\n`,
  );
  return rows.length === 0 ? '' : `processor  elapsed  ${title}\n${lines.join('')}`;
}
