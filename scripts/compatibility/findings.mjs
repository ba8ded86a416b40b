import { join } from 'node:path';
import { z } from 'zod';
import { messageOf, ROOT } from '../lib/project.mjs';
import { readJson } from './sets.mjs';

const MOST_PROBLEMS_SHOWN = 30;
const COMMANDS_AT_ONCE = 2;

/** Patterns for the paths of released figures that were wrong, and have been corrected since. */
export function readCorrections() {
  const schema = z.array(z.strictObject({ path: z.string().min(1), why: z.string().min(1) }));
  return readJson(join(ROOT, 'test/releasedCorrections.json'), schema).map(({ path }) => new RegExp(path));
}

/** Counts checks, and collects the ones that fail. */
export class Findings {
  checks = 0;
  /** @type {string[]} */
  problems = [];
  /** Starts each new problem, to say which set it is in. */
  prefix = '';
  #corrections;

  /** @param {readonly RegExp[]} corrections paths that are not checked */
  constructor(corrections) {
    this.#corrections = corrections;
  }

  /** @param {string} path */
  isCorrected(path) {
    return this.#corrections.some((pattern) => pattern.test(path));
  }

  /** @param {boolean} holds @param {string} path @param {string} otherwise the problem if the check fails */
  check(holds, path, otherwise) {
    if (this.isCorrected(path)) return;
    this.checks += 1;
    if (!holds) this.#add(path, otherwise);
  }

  /** Reports an exception of `work` as a problem. @param {string} path @param {() => Promise<void>} work */
  async attempt(path, work) {
    await work().catch((error) => this.#add(path, messageOf(error)));
  }

  /** Attempts `work` for each name, a few at a time. @param {Iterable<string>} names @param {(name: string) => Promise<void>} work */
  async attemptEach(names, work) {
    const queue = [...names].values();
    const worker = async () => {
      for (const name of queue) await this.attempt(name, () => work(name));
    };
    await Promise.all(Array.from({ length: COMMANDS_AT_ONCE }, worker));
  }

  /** The first problems, and the counts as the last line. */
  report() {
    const hidden = this.problems.length - MOST_PROBLEMS_SHOWN;
    return [
      ...this.problems.slice(0, MOST_PROBLEMS_SHOWN),
      ...(hidden > 0 ? [`… and ${hidden} more`] : []),
      `${this.checks} checks, ${this.problems.length} broken\n`,
    ].join('\n');
  }

  /** @param {string} path @param {string} problem */
  #add(path, problem) {
    this.problems.push(`${this.prefix}${path}: ${problem}`);
  }
}
