import { note } from './output';

/** The conventional shell exit code after Ctrl+C (128 + SIGINT). */
export const EXIT_INTERRUPTED = 130;

/** A second signal within this many ms is a duplicate: npm forwards the Ctrl+C that the terminal already sent. */
const ECHO_MS = 500;

/** Time allowed for a graceful shutdown, ms. Container runtimes kill a process 10 s after SIGTERM. */
const SHUTDOWN_MS = 8000;

/** Time allowed for a library's leftover timers once an interrupted command has finished, ms. */
const LINGER_MS = 500;

let onFirstSignal: ((signal: NodeJS.Signals) => void) | undefined;

/** Runs the process's command and sets the exit code. After a signal, the process ends whatever it is waiting for. */
export async function runAsProcess(command: () => Promise<number>): Promise<void> {
  const deadlines: NodeJS.Timeout[] = [];
  onFirstSignal = (signal) => deadlines.push(setTimeout(abandon, SHUTDOWN_MS, signal).unref());
  process.exitCode = await command();
  if (deadlines.length > 0)
    process.stdout.write('', () => setTimeout(() => process.exit(), LINGER_MS).unref());
}

function abandon(signal: NodeJS.Signals): void {
  note(`Gave up waiting for a clean stop after ${SHUTDOWN_MS / 1000} s.`);
  // process.exit would wait for a blocked file operation, so raise the signal again. Windows cannot send SIGHUP.
  const fatal = signal === 'SIGINT' ? signal : 'SIGTERM';
  process.removeAllListeners(fatal).kill(process.pid, fatal);
}

/**
 * Calls `end` on the first Ctrl+C, SIGTERM or SIGHUP, for a graceful shutdown. A second signal exits the process
 * immediately, which also ends the nodes. Returns a function that removes the handlers.
 */
export function onInterrupt(end: () => void): () => void {
  let firstAtMs: number | null = null;
  const handle = (signal: NodeJS.Signals) => {
    const nowMs = performance.now();
    if (firstAtMs === null) {
      firstAtMs = nowMs;
      onFirstSignal?.(signal);
      end();
    } else if (nowMs - firstAtMs > ECHO_MS) {
      process.exit(signal === 'SIGTERM' ? 143 : EXIT_INTERRUPTED);
    }
  };
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.on(signal, handle);
  return () => {
    for (const signal of signals) process.off(signal, handle);
  };
}

/** Keeps the process alive and resolves on the first interrupt signal, or when `orWhen` resolves. */
export async function untilInterrupted(orWhen?: Promise<unknown>): Promise<void> {
  const keepAlive = setInterval(() => undefined, 2 ** 30);
  await new Promise<void>((resolve) => {
    onInterrupt(resolve);
    void orWhen?.then(() => {
      resolve();
    });
  });
  clearInterval(keepAlive);
}
