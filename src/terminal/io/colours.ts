import picocolors from 'picocolors';

/**
 * Whether text written to `stream` may be coloured: only on a terminal, unless `NO_COLOR` or `FORCE_COLOR` decides.
 * picocolors' own rule would also colour redirected output on Windows and wherever `CI` is set.
 */
export function hasColours({ isTTY = false }: { readonly isTTY?: boolean }, env = process.env): boolean {
  const { NO_COLOR = '', FORCE_COLOR = '', TERM } = env;
  if (NO_COLOR !== '') return false;
  if (FORCE_COLOR !== '') return FORCE_COLOR !== '0' && FORCE_COLOR !== 'false';
  return isTTY && TERM !== 'dumb';
}

/** Text styles for standard output. */
export const colors = picocolors.createColors(hasColours(process.stdout));

/** Text styles for standard error, which can be redirected separately. */
export const stderrColors = picocolors.createColors(hasColours(process.stderr));
