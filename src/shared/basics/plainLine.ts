/** Control characters, which a terminal may obey, and characters that are invisible or reverse the text's direction. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu;

/** As in output copied from a terminal. */
export const COLOR_CODE = /(?![\t\n\r])\p{Cc}\[[\d;]*[mK]/gu;

/**
 * Someone's text as one line that is safe to print. Names, tags and notes may come from another person's run: print
 * them through this.
 */
export function plainLine(text: string): string {
  return text.replaceAll(UNPRINTABLE, ' ').trim();
}
