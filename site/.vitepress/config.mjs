import { readFileSync } from 'node:fs';
import { defineConfig } from 'vitepress';

const DOCS = new URL('../../docs/', import.meta.url);
const ICON = readFileSync(new URL('../../src/renderer/icon.svg', import.meta.url), 'base64');

/** @type {{ group: string, pages: string[] }[]} */
const CONTENTS = JSON.parse(readFileSync(new URL('contents.json', DOCS), 'utf8'));

export default defineConfig({
  title: 'Raft Lab',
  description: 'A desktop lab for Raft election timeouts',
  head: [['link', { rel: 'icon', href: `data:image/svg+xml;base64,${ICON}` }]],
  srcDir: '..',
  outDir: '../dist/site',
  cacheDir: './node_modules/.cache/vitepress',
  // The README is the first page; of all else only docs/ is for reading.
  srcExclude: ['{src,test,scripts,bench,experiments,packaging,site,out,dist,test-artifacts,runs,sweeps}/**'],
  rewrites: { 'README.md': 'index.md' },
  cleanUrls: true,
  lastUpdated: true,
  markdown: {
    config: (md) => {
      md.core.ruler.push('first-page', ({ tokens }) => {
        for (const token of tokens.flatMap(({ children }) => children ?? [])) {
          const href = token.attrGet('href');
          if (href !== null) token.attrSet('href', href.replace(/(^|\/)README\.md\b/, '$1index.md'));
        }
      });
    },
  },
  themeConfig: {
    search: { provider: 'local' },
    outline: [2, 3],
    sidebar: [
      { text: 'Raft Lab', link: '/' },
      ...CONTENTS.map(({ group, pages }) => ({ text: group, items: pages.map(pageOf) })),
    ],
    nav: [
      { text: 'Contributing', link: '/CONTRIBUTING' },
      { text: 'Changelog', link: '/CHANGELOG' },
    ],
  },
});

/** @param {string} name */
function pageOf(name) {
  const page = readFileSync(new URL(`${name}.md`, DOCS), 'utf8');
  const [, title = name] = /^# (.*)$/m.exec(page) ?? [];
  return { text: title.replaceAll('`', ''), link: `/docs/${name}` };
}
