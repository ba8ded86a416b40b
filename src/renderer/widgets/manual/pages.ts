import GithubSlugger from 'github-slugger';
import { lexer, type MarkedToken, type Token } from 'marked';
import contents from '../../../../docs/contents.json';

/** A section of a manual page. The manual consists of the README and docs/*.md, bundled with the UI. */

export interface Section {
  readonly anchor: string;
  readonly title: string;
  readonly tokens: readonly MarkedToken[];
}

export interface Page {
  readonly name: string;
  readonly title: string;
  readonly sections: readonly Section[];
}

export const HOME = 'README';

const TEXTS = import.meta.glob<string>(['../../../../README.md', '../../../../docs/*.md'], {
  query: '?raw',
  import: 'default',
  eager: true,
});
const PICTURES = import.meta.glob<string>('../../../../docs/*.{gif,png,svg}', {
  query: '?url',
  import: 'default',
  eager: true,
});

const fileOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export const PAGES: ReadonlyMap<string, Page> = new Map(
  Object.entries(TEXTS).map(([path, text]) => {
    const name = fileOf(path).replace(/\.md$/, '');
    return [name, pageOf(name, text)];
  }),
);

export const GROUPS: readonly { readonly group: string; readonly pages: readonly Page[] }[] = contents.map(
  ({ group, pages }, i) => ({
    group,
    pages: (i === 0 ? [HOME, ...pages] : pages).flatMap((name) => PAGES.get(name) ?? []),
  }),
);

/** Narrows tokens to marked's built-in types, which is safe because the lexer runs without extensions. */
export function standard(tokens: readonly Token[] = []): readonly MarkedToken[] {
  return tokens as MarkedToken[];
}

function pageOf(name: string, text: string): Page {
  const slugger = new GithubSlugger();
  const sections: (Section & { readonly tokens: MarkedToken[] })[] = [];
  for (const token of standard(lexer(text))) {
    if (token.type === 'heading') {
      const title = plainText([token]);
      sections.push({ anchor: slugger.slug(title), title, tokens: [] });
    }
    sections.at(-1)?.tokens.push(token);
  }
  return { name, title: name === HOME ? 'Overview' : (sections[0]?.title ?? name), sections };
}

export function plainText(tokens: readonly Token[]): string {
  return standard(tokens)
    .map((token) => {
      if (token.type === 'space') return ' ';
      if (token.type === 'list') return token.items.map((item) => plainText(item.tokens)).join(' ');
      if (token.type === 'table')
        return [token.header, ...token.rows]
          .flatMap((row) => row.map((cell) => plainText(cell.tokens)))
          .join(' ');
      if ('tokens' in token && token.tokens !== undefined) return plainText(token.tokens);
      return 'text' in token ? token.text : '';
    })
    .join('');
}

/** Resolves a relative link on page `from` to `page` or `page#anchor`, or null if the target is not in the manual. */
export function placeOf(href: string, from: string): string | null {
  const { pathname, hash } = new URL(href, `file:///${from === HOME ? '' : 'docs/'}${from}.md`);
  const name = pathname === `/${HOME}.md` ? HOME : /^\/docs\/([^/]+)\.md$/.exec(pathname)?.[1];
  return name !== undefined && PAGES.has(name) ? name + decodeURIComponent(hash) : null;
}

export function pictureOf(href: string): string | undefined {
  return Object.entries(PICTURES).find(([path]) => fileOf(path) === fileOf(href))?.[1];
}
