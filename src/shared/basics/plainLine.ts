/** Control characters, which a terminal may obey, and characters that are invisible or reverse the text's direction. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu;

export const COLOR_CODE = /(?![\t\n\r])\p{Cc}\[[\d;]*[mK]/gu;

/**
 * Sanitises untrusted text into one line that is safe to print. Use it for names, tags and notes, which may come from
 * another user's run.
 */
export function plainLine(text: string): string {
  return text.replaceAll(UNPRINTABLE, ' ').trim();
}
