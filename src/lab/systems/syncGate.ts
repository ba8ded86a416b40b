import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { HELD_WRITE_MS } from '../../shared/cluster/failures';
import { isNone, type Distribution } from '../../shared/delays/distribution';
import type { Random } from '../../node/random';
import { drawDelayMs } from '../../node/transport/delay';
import { SYNC_GATE_SCRIPT } from './syncGateScript';

/** A wrapper command that execs the program given after it, with the same pid, and intercepts its log fsyncs. */
export type GateCommand = readonly [program: string, ...words: string[]];

/** File descriptor over which the fsync-delaying wrapper communicates with Raft Lab. */
const CHANNEL = 3;
const PROBE_MS = 10_000;
const PYTHON_FLAGS = ['-I', '-S', '-c', SYNC_GATE_SCRIPT];

/**
 * Tests whether fsync interception works on this machine. Returns the wrapper command, or the reason it does not.
 *
 * @param logSuffix file name suffix of the program's log files
 */
export async function findSyncGate(
  logSuffix: string,
  platform: NodeJS.Platform = process.platform,
): Promise<GateCommand | { readonly problem: string }> {
  const needs = 'needs Linux 5.5 or newer on x86-64 or arm64, and python3 on the PATH';
  if (platform !== 'linux') return { problem: needs };
  try {
    const probe = spawn('python3', PYTHON_FLAGS, { stdio: ['ignore', 'pipe', 'pipe'], timeout: PROBE_MS });
    const [python, errors] = await Promise.all([
      text(probe.stdout),
      text(probe.stderr),
      once(probe, 'close'),
    ]);
    // Use the interpreter's real path, which starts faster than a version manager's shim.
    if (probe.exitCode === 0) return [python.trim(), ...PYTHON_FLAGS, logSuffix];
    return { problem: `${needs} (${plainLine(errors.trim().split('\n').at(-1) ?? '')})` };
  } catch (error) {
    return { problem: `${needs} (${messageOf(error)})` };
  }
}

const isStalled = (delay: Distribution): boolean => delay.kind === 'fixed' && delay.ms >= HELD_WRITE_MS;

/** Delays the log fsyncs of a process started with a `GateCommand`. The process's other threads keep running. */
export class SyncGate {
  readonly #channel: Duplex | null;
  #delay: Distribution;

  constructor(child: ChildProcess, delay: Distribution, random: Random) {
    // A process that could not be started has no pipes.
    const channel = child.pid === undefined ? null : child.stdio[CHANNEL];
    this.#channel = channel instanceof Duplex ? channel : null;
    this.#delay = delay;
    if (this.#channel === null) return;
    createInterface({ input: this.#channel })
      .on('line', (sync) => this.#channel?.write(`${sync} ${drawDelayMs(this.#delay, random)}\n`))
      // Ignore channel errors: they mean that the wrapper and its process have exited.
      .on('error', () => undefined);
    child.once('exit', () => this.#channel?.destroy());
    this.setDelay(delay);
  }

  /** Sets the delay of later syncs. If the disk was stalled, the syncs in progress end too. */
  setDelay(delay: Distribution): void {
    if (isStalled(this.#delay) && !isStalled(delay)) this.#channel?.write('free 0\n');
    this.#delay = delay;
    this.#channel?.write(isNone(delay) ? 'open 0\n' : 'ask 0\n');
  }
}
