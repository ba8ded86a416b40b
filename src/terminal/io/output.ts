import colors from 'picocolors';

export const EXIT_FAILED = 1;

/** What the commands have to work with. */
export interface CliContext {
  /** The built node entry, out/main/node.cjs. */
  readonly nodeEntry: string;
  /** The built window, out/renderer. */
  readonly rendererFolder: string;
  /** The scenarios that are shipped. */
  readonly scenariosFolder: string;
}

/** Bold, dim, underline and the text colours, or a character that a terminal may obey. */
const STYLE_OR_CONTROL = /(\p{Cc})\[(?:1|2|4|22|24|3[1-69]|9[0-6])m|(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu;

/**
 * Escapes control characters, which any input may bring into a message. The escapes are those of JSON, so `--json`
 * output keeps its value. The lab's own styles stay where colours are on.
 */
export function printable(text: string, hasColours = colors.isColorSupported): string {
  return text.replaceAll(STYLE_OR_CONTROL, (found, start: string | undefined) => {
    if (hasColours && start === '\x1b') return found;
    if (start === '\n' || start === '\t') return found;
    return `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}${found.slice(1)}`;
  });
}

/** Prints a command's result. A reader that has gone (`| head`) is no error. */
export function print(text: string): void {
  process.stdout.write(`${printable(text)}\n`);
}

/** Prints what is not the result. */
export function note(text: string): void {
  process.stderr.write(`${printable(text)}\n`);
}
