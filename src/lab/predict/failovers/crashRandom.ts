import { PREDICTED_ELECTIONS } from '../../../shared/predict/prediction';
import { seededRandom, type Random } from '../../../node/random';
import { standardNormal } from '../../../node/transport/delay';

/**
 * This file holds the random numbers of the crash that is being simulated. The n-th crash of a seed has the same ones
 * under every setting, so its first numbers are drawn once and kept. They are no object's, because V8 inlines only a
 * function of which there is a single one.
 */

/** Numbers that are kept per crash. Most failovers of five nodes need fewer. */
const KEPT = 48;
const ROWS = PREDICTED_ELECTIONS;

const uniforms = new Float64Array(ROWS * KEPT);
/** The normal value of each kept number and its successor, or 0 until it is needed. */
const normals = new Float64Array(ROWS * KEPT);
/** The seed of each row, and the number of its crash plus 1. */
const owners = new Float64Array(ROWS * 2);

const current = { seed: 0, crash: 0, at: 0, end: 0, rest: null as Random | null };

/** Makes `crashRandom` return the numbers of this crash, from the first. */
export function beginCrash(seed: number, crash: number): void {
  const row = crash % ROWS;
  current.seed = seed;
  current.crash = crash;
  current.at = row * KEPT;
  current.end = current.at + KEPT;
  current.rest = null;
  if (owners[2 * row] === seed && owners[2 * row + 1] === crash + 1) return;
  if (owners[2 * row + 1] !== 0) normals.fill(0, current.at, current.end);
  owners[2 * row] = seed;
  owners[2 * row + 1] = crash + 1;
  const random = seededRandom(seed, crash);
  for (let at = current.at; at < current.end; at++) uniforms[at] = random();
  current.rest = random;
}

export function crashRandom(): number {
  return current.at < current.end ? (uniforms[current.at++] ?? 0) : (current.rest ??= afterKept())();
}

/** Returns `standardNormal(crashRandom)`. */
export function crashNormal(): number {
  const { at } = current;
  if (at + 2 > current.end) return standardNormal(crashRandom);
  if (normals[at] === 0) normals[at] = standardNormal(crashRandom);
  current.at = at + 2;
  return normals[at] ?? 0;
}

function afterKept(): Random {
  const random = seededRandom(current.seed, current.crash);
  for (let skipped = 0; skipped < KEPT; skipped++) random();
  return random;
}
