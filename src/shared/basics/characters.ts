import { once } from './cache';

/** Creating a segmenter loads Unicode's data, which would delay the start of every command. */
const segmenter = once(() => new Intl.Segmenter(undefined, { granularity: 'grapheme' }));

/** Splits text into user-perceived characters (graphemes), so that an emoji counts as one. */
export function charactersOf(written: string): readonly string[] {
  return Array.from(segmenter().segment(written), ({ segment }) => segment);
}

/** Truncates text to `room` graphemes, ending with an ellipsis. Segments only as much of a long text as needed. */
export function inRoom(written: string, room: number): string {
  if (written.length <= room) return written;
  const read: string[] = [];
  for (const { segment } of segmenter().segment(written)) {
    if (read.length > 0 && read.length + 1 > room) {
      return `${read
        .slice(0, Math.max(1, Math.floor(room) - 1))
        .join('')
        .trimEnd()}…`;
    }
    read.push(segment);
  }
  return written;
}

/** Wraps text at spaces into lines of at most `width` characters. Longer words are not split. */
export function wrap(text: string, width: number): string[] {
  const lines = [''];
  for (const word of text.split(' ')) {
    const line = lines.at(-1) ?? '';
    if (line === '') lines[lines.length - 1] = word;
    else if (line.length + 1 + word.length <= width) lines[lines.length - 1] = `${line} ${word}`;
    else lines.push(word);
  }
  return lines;
}
