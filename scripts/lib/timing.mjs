/** @typedef {{ readonly name: string, readonly ms: number }} Timed */

const SLOWEST_FILES = 10;

/**
 * The wall time of each stage, and the slowest files.
 *
 * @param {readonly Timed[]} stages
 * @param {readonly Timed[]} files
 */
export function timingLines(stages, files) {
  const slowest = files.toSorted((a, b) => b.ms - a.ms).slice(0, SLOWEST_FILES);
  return section('Stages (some run in parallel)', stages) + section('Slowest files', slowest);
}

/** @param {string} title @param {readonly Timed[]} rows */
function section(title, rows) {
  const lines = rows.map(({ name, ms }) => `${String(Math.round(ms / 1000)).padStart(6)} s  ${name}\n`);
  return rows.length === 0 ? '' : `${title}:\n${lines.join('')}`;
}
