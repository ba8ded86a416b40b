import { styleText } from 'node:util';

const STYLES = [
  'bold',
  'dim',
  'red',
  'green',
  'yellow',
  'blue',
  'magenta',
  'cyan',
  'redBright',
  'greenBright',
  'yellowBright',
  'blueBright',
  'magentaBright',
  'cyanBright',
] as const;

type Styles = Readonly<Record<(typeof STYLES)[number], (text: string) => string>>;

/**
 * Whether text written to `stream` may be coloured: only on a terminal, unless `NO_COLOR` or `FORCE_COLOR` decides.
 * Node's own rule lets `FORCE_COLOR` override `NO_COLOR`, and leaves terminals that it does not know plain.
 */
export function hasColours({ isTTY = false }: { readonly isTTY?: boolean }, env = process.env): boolean {
  const { NO_COLOR = '', FORCE_COLOR = '', TERM } = env;
  if (NO_COLOR !== '') return false;
  if (FORCE_COLOR !== '') return FORCE_COLOR !== '0' && FORCE_COLOR !== 'false';
  return isTTY && TERM !== 'dumb';
}

function stylesFor(stream: NodeJS.WriteStream): Styles & { readonly isColorSupported: boolean } {
  const isColorSupported = hasColours(stream);
  const styles = STYLES.map((name) => [
    name,
    (text: string) => (isColorSupported ? styleText(name, text, { validateStream: false }) : text),
  ]);
  return { ...(Object.fromEntries(styles) as Styles), isColorSupported };
}

/** Text styles for standard output. */
export const colors = stylesFor(process.stdout);

/** Text styles for standard error, which can be redirected separately. */
export const stderrColors = stylesFor(process.stderr);
