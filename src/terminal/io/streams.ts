import { fstatSync, writeFileSync } from 'node:fs';

/** Error codes for a pipe closed by its reader (`| head`), which is not treated as a failure. */
const READER_GONE = ['EPIPE', 'ECONNRESET', 'EOF'];

/**
 * Keeps a command running when its output cannot be written, so that its results still reach the disk. A failed write
 * to standard output, except to a closed pipe, is reported on standard error and turns exit code 0 into 1.
 */
export function setupStreams(): void {
  const { stdout, stderr } = process;
  let isLost = false;
  stderr.on('error', () => undefined);
  stdout.on('error', ({ code = '', message }: NodeJS.ErrnoException) => {
    if (isLost || READER_GONE.includes(code)) return;
    isLost = true;
    stderr.write(`Cannot write to standard output (${message}).\n`);
  });
  process.on('exit', (code) => {
    if (isLost && code === 0) process.exitCode = 1;
  });
  if (!fstatSync(stdout.fd).isFile()) return;
  // Node ignores short writes to a file, the first symptom of a full disk. writeFileSync retries and throws.
  stdout._write = (chunk: Uint8Array, _encoding, done) => {
    let failure: Error | null = null;
    try {
      writeFileSync(stdout.fd, chunk);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      failure = error;
    }
    done(failure);
  };
}
