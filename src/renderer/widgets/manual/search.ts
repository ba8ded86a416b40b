import { folded, questionWords } from '../../../shared/basics/searchWords';
import { GROUPS, plainText } from './pages';

export interface Hit {
  /** Location of the matching section, as `page#anchor`. */
  readonly place: string;
  readonly title: string;
  readonly excerpt: string;
}

const BEFORE = 50;
const AFTER = 130;

const SECTIONS = GROUPS.flatMap(({ pages }) => pages).flatMap((page) =>
  page.sections.map(({ anchor, title, tokens }, i) => ({
    place: `${page.name}#${anchor}`,
    title: i === 0 ? page.title : `${page.title} › ${title}`,
    text: plainText(tokens.slice(1)).replace(/\s+/g, ' ').trim(),
  })),
);

/**
 * Returns the manual sections that contain every query word. Sections of `openPage` that contain the whole phrase rank
 * first, then title matches, then other whole-phrase matches.
 */
export function search(query: string, openPage = ''): readonly Hit[] {
  const words = questionWords(query);
  const phrase = words.join(' ');
  return SECTIONS.flatMap(({ place, title, text }) => {
    const [head, body] = [folded(title), folded(text)];
    if (!words.every((word) => head.includes(word) || body.includes(word))) return [];
    const isHere = place.startsWith(`${openPage}#`) && (head.includes(phrase) || body.includes(phrase));
    const rank = isHere ? -1 : words.every((word) => head.includes(word)) ? 0 : body.includes(phrase) ? 1 : 2;
    const from = Math.max(0, body.indexOf(body.includes(phrase) ? phrase : (words[0] ?? '')) - BEFORE);
    const to = from + BEFORE + AFTER;
    const excerpt = `${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
    return { place, title, excerpt, rank };
  }).sort((a, b) => a.rank - b.rank);
}
