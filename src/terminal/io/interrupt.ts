/** The conventional shell exit code after Ctrl+C (128 + SIGINT). */
export const EXIT_INTERRUPTED = 130;

/** A second signal within this many ms is a duplicate: npm forwards the Ctrl+C that the terminal already sent. */
const ECHO_MS = 500;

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
