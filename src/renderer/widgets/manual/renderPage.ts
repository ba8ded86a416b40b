import type { MarkedToken, Token, Tokens } from 'marked';
import { h, type VNode, type VNodeChild } from 'vue';
import { pictureOf, placeOf, standard, type Page } from './pages';

/**
 * Renders a manual page as Vue nodes. Raw HTML is shown as text, never parsed.
 *
 * @param go called with the target when the user follows a link within the manual
 */
export function renderPage(page: Page, go: (place: string) => void): VNode[] {
  const all = (tokens: readonly Token[] | undefined): VNodeChild[] => standard(tokens).map(one);

  function link({ href, tokens }: Tokens.Link): VNodeChild {
    if (/^https?:/.test(href)) return h('a', { href, target: '_blank', rel: 'noreferrer' }, all(tokens));
    const place = placeOf(href, page.name);
    if (place === null) return all(tokens);
    const onClick = (event: Event): void => {
      event.preventDefault();
      go(place);
    };
    return h('a', { href: '#', 'data-place': place, onClick }, all(tokens));
  }

  function table({ header, rows }: Tokens.Table): VNode {
    const row = (cells: readonly Tokens.TableCell[]): VNode =>
      h(
        'tr',
        cells.map((cell) =>
          h(cell.header && cell.text !== '' ? 'th' : 'td', { class: cell.align }, all(cell.tokens)),
        ),
      );
    return h(
      'div',
      { class: 'table', tabindex: 0 },
      h('table', [h('thead', row(header)), h('tbody', rows.map(row))]),
    );
  }

  function one(token: MarkedToken): VNodeChild {
    switch (token.type) {
      case 'heading':
        // Shift headings down two levels, because the dialog's title is the h2.
        return h(`h${Math.min(6, token.depth + 2)}`, all(token.tokens));
      case 'paragraph':
        return h('p', all(token.tokens));
      case 'blockquote':
      case 'strong':
      case 'em':
      case 'del':
        return h(token.type, all(token.tokens));
      case 'list':
        return token.ordered ? h('ol', { start: token.start }, all(token.items)) : h('ul', all(token.items));
      case 'list_item':
        return h('li', all(token.tokens));
      case 'table':
        return table(token);
      case 'code':
        return h('pre', { tabindex: 0 }, h('code', token.text));
      case 'codespan':
        return h('code', token.text);
      case 'link':
        return link(token);
      case 'image':
        return h('img', { src: pictureOf(token.href), alt: token.text });
      case 'text':
        return token.tokens === undefined ? token.text : all(token.tokens);
      case 'escape':
      case 'html':
        return token.text;
      case 'br':
      case 'hr':
        return h(token.type);
      case 'checkbox':
        return token.raw;
      case 'space':
      case 'def':
        return null;
    }
  }

  return page.sections.map(({ anchor, tokens }) => h('section', { 'data-anchor': anchor }, all(tokens)));
}
