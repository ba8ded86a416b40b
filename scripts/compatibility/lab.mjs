import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { ROOT, SetupError } from '../lib/project.mjs';
import { exitCodeOf } from '../lib/run.mjs';
import { FAST_NODE_START } from '../lib/steps.mjs';
import { copySet } from './sets.mjs';

/** The limit only ends a command that hangs. */
const LIMIT_MS = 300_000;
const SIGNALS = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']);

/**
 * @typedef {object} Place
 * @property {string} cwd
 * @property {string} [runs] the runs folder, relative to `cwd`
 * @property {Record<string, string>} [env] additional variables
 */

/** Runs the built command line in a temporary folder, apart from the user's data and settings. */
export class Lab {
  /** @type {Map<string, Promise<unknown>>} */
  #results = new Map();
  #stop;

  /** @param {string} scratch @param {AbortSignal} stop ends the running commands, and refuses new ones */
  constructor(scratch, stop) {
    this.scratch = scratch;
    this.#stop = stop;
  }

  /** @param {readonly string[]} args @param {Place} place */
  start(args, { cwd, runs = 'runs', env = {} }) {
    this.#stop.throwIfAborted();
    // The user's own variables would point `watch` at a real etcd.
    const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('ETCDCTL_'));
    const own = { RAFT_LAB_RUNS: join(cwd, runs), XDG_CONFIG_HOME: join(cwd, 'config'), NO_COLOR: '1' };
    const child = spawn(process.execPath, [join(ROOT, 'out/main/cli.js'), ...args], {
      cwd,
      env: { ...Object.fromEntries(inherited), FORCE_COLOR: undefined, ...FAST_NODE_START, ...own, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: LIMIT_MS,
      killSignal: 'SIGKILL',
    });
    const end = () => void child.kill('SIGTERM');
    this.#stop.addEventListener('abort', end);
    return child.once('close', () => this.#stop.removeEventListener('abort', end));
  }

  /** Runs a command to its end. `ending` describes the end for a message. @param {readonly string[]} args @param {Place} place */
  async run(args, place) {
    const child = this.start(args, place);
    const [out, err] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
    const code = child.exitCode ?? exitCodeOf(child.signalCode ?? 'SIGKILL');
    const ending = `raft-lab ${args.join(' ')} exited with ${code}: ${err.trim().split('\n').at(-1)}`;
    return { code, out, err, ending };
  }

  /** The standard output of a command that must succeed. @param {readonly string[]} args @param {string} cwd */
  async output(args, cwd) {
    const { code, out, ending } = await this.run(args, { cwd });
    if (code !== 0) throw new SetupError(ending);
    return out;
  }

  /**
   * Does `work` once per key, however many sets ask for the result.
   *
   * @template T
   * @param {unknown} key everything that the result depends on, as JSON data
   * @param {() => Promise<T>} work
   */
  once(key, work) {
    const name = JSON.stringify(key);
    if (!this.#results.has(name)) this.#results.set(name, work());
    return /** @type {Promise<T>} */ (this.#results.get(name));
  }

  /** @param {string} command `raft-lab` for the page of all commands */
  help(command) {
    const args = command === 'raft-lab' ? ['--help'] : [command, '--help'];
    return this.once(args, () => this.output(args, this.scratch));
  }

  /** Resolves to a new copy of a set, which commands may change. @param {import('./sets.mjs').ReleasedSet} set */
  async copyOf(set) {
    this.#stop.throwIfAborted();
    const folder = await mkdtemp(join(this.scratch, 'set-'));
    await copySet(set, folder);
    return folder;
  }
}

/**
 * Removes the lab's temporary folder after `work`, also if a signal interrupts it.
 *
 * @template T
 * @param {(lab: Lab) => Promise<T>} work
 */
export async function withLab(work) {
  const scratch = await realpath(await mkdtemp(join(tmpdir(), 'raft-lab-compatibility-')));
  const stop = new AbortController();
  const interrupt = (/** @type {NodeJS.Signals} */ signal) =>
    stop.abort(new SetupError('Interrupted.', exitCodeOf(signal)));
  for (const signal of SIGNALS) process.on(signal, interrupt);
  try {
    return await work(new Lab(scratch, stop.signal)).finally(() => stop.signal.throwIfAborted());
  } finally {
    await rm(scratch, { recursive: true, force: true });
    for (const signal of SIGNALS) process.off(signal, interrupt);
  }
}
