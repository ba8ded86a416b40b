/**
 * This file strips comments from configuration text: `#`, `//`, C-style blocks, and lines that begin with `;`, `!` or
 * `%`. Quoted strings match first, so their contents are kept, as are the slashes of a URL.
 */
const QUOTED = String.raw`(?<!\\)(?:"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')`;
const BLOCK_START = String.raw`(?<![\w.*-])/\*`;
const TO_LINE_END = String.raw`(?<=^|[\s;,(){}[\]])(?:#|//).*|^[ \t]*[;!%].*`;

export function withoutComments(text: string): string {
  const pattern = new RegExp(`(${QUOTED})|(${BLOCK_START})|${TO_LINE_END}`, 'gm');
  // Searching from each unclosed block to the end of the text would take quadratic time.
  const lastBlockEnd = text.lastIndexOf('*/');
  let kept = '';
  let from = 0;
  for (let found = pattern.exec(text); found !== null; found = pattern.exec(text)) {
    const [, quoted, block] = found;
    if (quoted !== undefined || (block !== undefined && pattern.lastIndex > lastBlockEnd)) continue;
    if (block !== undefined) pattern.lastIndex = text.indexOf('*/', pattern.lastIndex) + 2;
    kept += `${text.slice(from, found.index)} `;
    from = pattern.lastIndex;
  }
  return kept + text.slice(from);
}
