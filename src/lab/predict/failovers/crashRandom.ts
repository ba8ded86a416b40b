import { PREDICTED_ELECTIONS } from '../../../shared/predict/prediction';
import { seededRandom, type Random } from '../../../node/random';
import { standardNormal } from '../../../node/transport/delay';

/**
 * This file holds the random numbers of the crash that is being simulated. The n-th crash of a seed has the same ones
 * under every setting, so they are drawn once and kept. They belong to no object, because V8 inlines a function only if
 * there is a single one of it.
 */

/** Numbers that are drawn at once. A failover of three nodes needs about this many. */
const BLOCK = 16;
/** Blocks that are kept per crash. */
const KEPT = 8;
const ROWS = PREDICTED_ELECTIONS;
const SPARE_AT = KEPT * ROWS * BLOCK;

/** The first block of every row, then the second of every row, and so on. A spare block at the end takes all later ones. */
const uniforms = new Float64Array(SPARE_AT + BLOCK);
/** The normal value of each number and its successor, or 0 until it is needed. */
const normals = new Float64Array(uniforms.length);
const seedOfRow = new Float64Array(ROWS);
const crashOfRow = new Int32Array(ROWS);
const blocksOfRow = new Int32Array(ROWS);

const current = { row: 0, blocks: 0, at: 0, end: 0, generator: null as Random | null };

/** Makes `crashRandom` return the numbers of this crash, from the first. */
export function beginCrash(seed: number, crash: number): void {
  const row = crash % ROWS;
  if (seedOfRow[row] !== seed || crashOfRow[row] !== crash) blocksOfRow[row] = 0;
  seedOfRow[row] = seed;
  crashOfRow[row] = crash;
  current.row = row;
  current.blocks = current.at = current.end = 0;
  current.generator = null;
}

export function crashRandom(): number {
  if (current.at === current.end) nextBlock();
  return uniforms[current.at++] ?? 0;
}

/** Returns `standardNormal(crashRandom)`. */
export function crashNormal(): number {
  const { at } = current;
  if (at + 2 > current.end) return standardNormal(crashRandom);
  if (normals[at] === 0) normals[at] = standardNormal(crashRandom);
  current.at = at + 2;
  return normals[at] ?? 0;
}

function nextBlock(): void {
  const { row, blocks } = current;
  current.blocks += 1;
  current.at = blocks < KEPT ? (blocks * ROWS + row) * BLOCK : SPARE_AT;
  current.end = current.at + BLOCK;
  if (blocks < (blocksOfRow[row] ?? 0)) return;
  const generator = (current.generator ??= generatorAfter(blocks * BLOCK));
  for (let at = current.at; at < current.end; at++) {
    uniforms[at] = generator();
    if (normals[at] !== 0) normals[at] = 0;
  }
  blocksOfRow[row] = Math.min(KEPT, blocks + 1);
}

function generatorAfter(draws: number): Random {
  const generator = seededRandom(seedOfRow[current.row] ?? 0, crashOfRow[current.row]);
  for (let drawn = 0; drawn < draws; drawn++) generator();
  return generator;
}
