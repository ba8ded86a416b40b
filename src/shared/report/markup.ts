import { escaped } from '../figures/svg';

/** A string that is already HTML. The `html` template tag inserts it verbatim and escapes all other strings. */
class Markup {
  constructor(readonly text: string) {}
}

export type Content = Markup | string | number | null | readonly Content[];

/** Builds HTML, escaping interpolated values such as user-chosen run names. Null values are omitted. */
export function html(fixed: TemplateStringsArray, ...values: readonly Content[]): Markup {
  return new Markup(fixed.map((part, i) => part + (i < values.length ? written(values[i]) : '')).join(''));
}

/** Exempts a string from HTML escaping. Use only for markup that Raft Lab generated, such as a figure's SVG. */
export function trusted(text: string): Markup {
  return new Markup(text);
}

function written(content: Content | undefined): string {
  if (content === null || content === undefined) return '';
  if (content instanceof Markup) return content.text;
  if (typeof content === 'string') return escaped(content);
  if (typeof content === 'number') return String(content);
  return content.map(written).join('');
}
