import { colors, stderrColors } from './colours';

export const EXIT_FAILED = 1;
/** The exit code with `--strict` if nothing failed, but something is undecided. */
export const EXIT_UNDECIDED = 3;

/** Paths of the installed resources that CLI commands need. */
export interface CliContext {
  /** Path of the built node entry script, out/main/node.cjs. */
  readonly nodeEntry: string;
  /** Path of the desktop app's launcher, scripts/app.mjs. */
  readonly launcherEntry: string;
  /** Folder of the built web UI, out/renderer. */
  readonly rendererFolder: string;
  /** Folder of the bundled scenarios. */
  readonly scenariosFolder: string;
}

/** Matches an ANSI style sequence, or a control or bidi character other than newline and tab. */
const STYLE_OR_CONTROL = /(\p{Cc})\[(?:1|2|4|22|24|3[1-69]|9[0-6])m|(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu;

/**
 * Escapes control characters, which untrusted input can bring into a message. The escapes are valid JSON, so `--json`
 * output parses to the same value. ANSI style sequences are kept if `hasColours` is true.
 */
export function printable(text: string, hasColours = colors.isColorSupported): string {
  return text.replaceAll(STYLE_OR_CONTROL, (found, start: string | undefined) => {
    if (hasColours && start === '\x1b') return found;
    if (start === '\n' || start === '\t') return found;
    return `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}${found.slice(1)}`;
  });
}

/** Prints a command's result to standard output. A closed pipe (`| head`) is not an error. */
export function print(text: string): void {
  process.stdout.write(`${printable(text)}\n`);
}

/** Prints a diagnostic message to standard error. */
export function note(text: string): void {
  process.stderr.write(`${printable(text, stderrColors.isColorSupported)}\n`);
}
