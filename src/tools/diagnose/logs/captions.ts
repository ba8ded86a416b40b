const BARE_NAME = /^([A-Za-z][\w.-]*\d)$/;
/** Patterns for the headings that users or `tail` put before a member's log. Group 1 is the caption. */
const CAPTIONS = [
  /^\s*==> (.+) <==$/,
  /^#{1,6} ?([^#=]+)$/,
  /^\*\*(.+?):?\*\*:?$/,
  /^[=#*-]{2,} ?(\w.*?) ?[=#*-]{2,}$/,
  /^[=*-]{3,} (\w[\w./-]*):?$/,
  /\b(?:kubectl|oc|docker|podman)\b.* logs (?:-\S+ (?:[a-z-]+ (?=\S))?)*(\w[\w.-]*)/,
  /^\[?\w+@([\w.-]+)[^#$]*[#$] .*(?:journalctl|cat|tail|grep)\b/,
  // A name with a number, alone or in a few words before a colon.
  BARE_NAME,
  /^((?:[A-Za-z]+ ){0,3}(?:[A-Za-z][\w.-]*\d|[a-z]+-[a-z]|[Ll]eader|[Ff]ollower|(?:[Nn]ode|[Ss]erver|[Mm]ember|[Hh]ost) \w)(?: \(?[A-Za-z ]{1,20}\)?)?):$/,
];
const MAX_CAPTION = 300;
const FILLER = /\b(?:the|logs?|of|from|on|for)\b|\(.*\)|[`:]/gi;

/** Returns the member name in a heading line between pasted logs, or null if the line is not a heading. */
export function captionIn(line: string): string | null {
  if (line.length > MAX_CAPTION || isOmission(line)) return null;
  for (const [place, pattern] of CAPTIONS.entries()) {
    const caption = pattern.exec(line)?.[1];
    if (caption === undefined) continue;
    // The first pattern (from `tail`) captures a file path, which is kept unchanged.
    return place === 0
      ? caption
      : caption
          .replace(/\.log\b/, '')
          .replaceAll(FILLER, '')
          .trim()
          .replaceAll(/\s+/g, '-') || null;
  }
  return null;
}

/** Whether the line is a single word with a number, which is also how a wrapped line can end. */
export const isBareName = (line: string): boolean => BARE_NAME.test(line);

/** Whether a non-log line marks omitted lines, like "[...]", "<snip>" or "4 hours later". */
export function isOmission(line: string): boolean {
  return line.length < 80 && /^\W*(?:\.\.\.|…)|^```|\b(?:snip(?:ped)?|omitted|later)\W*$/i.test(line);
}
