import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Distribution } from '../../shared/delays/distribution';
import type { Random } from '../../node/random';
import type { LogReport, MemberSetup, SystemAdapter } from './adapter';
import type { Program } from './program';
import { SyncGate, type GateCommand } from './syncGate';
import { wallClock } from './wallClock';

export interface MemberProcessOptions {
  readonly adapter: SystemAdapter;
  readonly program: Program;
  readonly setup: MemberSetup;
  /** Settings for delaying the process's log fsyncs. If null or omitted, they are not delayed. */
  readonly disk?: {
    readonly gate: GateCommand;
    readonly delay: Distribution;
    readonly random: Random;
  } | null;
  /** Ensures that a process does not outlive Raft Lab, except on Windows. Returns a cancel function. */
  readonly guard: (pid: number) => () => void;
  /** Called with the events of each relevant log line. @param atMs the line's timestamp, monotonic ms */
  readonly onReport: (report: LogReport, atMs: number) => void;
  /** Called once, after the process has exited and its output has been read. @param lastWords the last log line */
  readonly onEnd: (code: number | null, signal: string | null, lastWords: string) => void;
}

/** A running process of an external system's member, whose log is parsed as it is written. */
export class MemberProcess {
  readonly setup: MemberSetup;
  readonly #child: ChildProcess;
  readonly #gate: SyncGate | null;

  /** @param words the process's command-line arguments */
  constructor(
    { adapter, program, setup, disk, guard, onReport, onEnd }: MemberProcessOptions,
    words: readonly string[],
  ) {
    const monotonicOf = wallClock();
    const read = adapter.logReader(setup);
    let lastWords = '';
    const [path, ...before] = disk ? [...disk.gate, program.path] : ([program.path] as const);
    const child = spawn(path, [...before, ...words], {
      // Detach so that Ctrl+C reaches only Raft Lab. Pass a minimal environment: variables could configure the server.
      detached: process.platform !== 'win32',
      env: { PATH: process.env['PATH'], HOME: setup.folder, TZ: 'UTC' },
      windowsHide: true,
      stdio: ['ignore', 'ignore', 'pipe', disk ? 'pipe' : 'ignore'],
    });
    const unguard = child.pid === undefined ? null : guard(child.pid);
    if (child.stderr) {
      createInterface({ input: child.stderr }).on('line', (line) => {
        lastWords = line;
        const report = read(line);
        if (report !== null) onReport(report, monotonicOf(report.wallMs));
      });
    }
    child.on('error', ({ message }) => {
      lastWords = message;
    });
    child.on('close', (code, signal) => {
      unguard?.();
      onEnd(code, signal, lastWords);
    });
    this.setup = setup;
    this.#child = child;
    this.#gate = disk ? new SyncGate(child, disk.delay, disk.random) : null;
  }

  delaySyncs(delay: Distribution): void {
    this.#gate?.setDelay(delay);
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  kill(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }
}
