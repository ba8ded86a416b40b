/**
 * This file rewrites translated ping output into the English forms. Windows saves it in a code page that the file
 * does not name, so the rules for Windows rely on the shape of a line, and not on its words.
 */

const REWRITES: readonly (readonly [RegExp, string])[] = [
  // Windows always gives ms: `время=24мс TTL=54`, `tiempo<1m TTL=64`, `čas < 1ms TTL=64`; over IPv6, without the TTL.
  [/([=<]) ?(\d+) ?(?![uµμ]?s )[^\s\d=<.,][^\s=<]{0,11} (?=TTL=\d)/, '$1$2ms '],
  [/([=<]\d+)[^ -~]{2,4}\s*$/, '$1ms'],
  // The translations of iputils.
  [/(\d ?)(?:мс|毫秒|ミリ秒|მწმ)/, '$1ms'],
  [/ (?:pořadí|icmp_seq )=(\d+) ttl ?=/i, ' icmp_seq=$1 ttl='],
  [/\((?:DUPL|ДУБЛ|重复|重複|중복|Kaksois|YİNELENEN)[^()]{0,20}\)/, '(DUP!)'],
  [/^[^ -~]+ (\d+)[^\d,，]*[,，] ?[^ -~]+ (\d+)[^\d,，]*[,，]/, '$1 transmitted, $2 received,'],
];
const MAY_BE_TRANSLATED = /[^\t -~]|TTL=/;
/** Matches a sentence without digits. The last three full stops are those of GBK, Big5 and Shift JIS, misread. */
const SENTENCE = /^(?=.*[^\t -~])\D+(?:[.。]|¡£|¡C|\x81B)\s*$/;
/** Matches the lines after which Windows reports the next ping: its opening line, a reply, or a failure. */
const BEFORE_PING =
  /\b32\D{1,40}:\s*$|[=<]\d+ ?ms(?: TTL=\d+)?\s*$|^Request timed out|\.\d+[^\d:]{0,20}: \D+$/;

/** @param maxLength longer lines are left as they are */
export function inEnglish(lines: readonly string[], maxLength: number): string[] {
  const english: string[] = [];
  for (const line of lines) {
    if (line.length > maxLength || !MAY_BE_TRANSLATED.test(line)) english.push(line);
    else if (SENTENCE.test(line) && BEFORE_PING.test(english.at(-1)?.slice(-maxLength) ?? ''))
      english.push('Request timed out.');
    else english.push(REWRITES.reduce((text, [from, to]) => text.replace(from, to), line));
  }
  return english;
}
