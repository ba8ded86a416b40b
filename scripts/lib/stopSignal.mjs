const STOP_SIGNALS = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']);

/**
 * Waits for a program and tells whether this process was asked to stop meanwhile. The program's exit code cannot tell:
 * a program may handle the signal, and Windows has no exit codes for signals.
 *
 * @param {(stopped: AbortSignal) => Promise<number>} runProgram `stopped` aborts at the first such signal
 * @returns {Promise<{ code: number, stopSignal: NodeJS.Signals | undefined }>}
 */
export async function noticingStopSignal(runProgram) {
  /** @type {NodeJS.Signals | undefined} */
  let stopSignal;
  const stop = new AbortController();
  const notice = (/** @type {NodeJS.Signals} */ signal) => {
    stopSignal = signal;
    stop.abort();
  };
  for (const signal of STOP_SIGNALS) process.on(signal, notice);
  try {
    const code = await runProgram(stop.signal);
    return { code, stopSignal };
  } finally {
    for (const signal of STOP_SIGNALS) process.off(signal, notice);
  }
}
