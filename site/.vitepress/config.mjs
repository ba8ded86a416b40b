import { readdirSync, readFileSync } from 'node:fs';
import { defineConfig } from 'vitepress';

const DOCS = new URL('../../docs/', import.meta.url);
const ICON = readFileSync(new URL('../../src/renderer/icon.svg', import.meta.url), 'base64');

/** The pages in docs/, in the order in which one needs them; one that is not named here is among the last. */
const USE = [
  'live',
  'measuring',
  'prediction',
  'experiments',
  'sweeps',
  'machines',
  'diagnose',
  'advisor',
  'real-systems',
  'scenarios',
  'logs',
  'simulation',
];
const LOOK_UP = ['glossary', 'inputs', 'files', 'raft', 'safety', 'traces', 'references', 'platforms'];
const WORK_ON = ['architecture', 'releases'];
const OTHERS = readdirSync(DOCS)
  .filter((name) => name.endsWith('.md'))
  .map((name) => name.slice(0, -3))
  .filter((name) => ![...USE, ...LOOK_UP, ...WORK_ON].includes(name));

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
      { text: 'Use it', items: USE.map(pageOf) },
      { text: 'Look it up', items: [...LOOK_UP, ...OTHERS].map(pageOf) },
      {
        text: 'Work on it',
        items: [...WORK_ON.map(pageOf), { text: 'Contributing', link: '/CONTRIBUTING' }],
      },
    ],
    nav: [{ text: 'Changelog', link: '/CHANGELOG' }],
  },
});

/** @param {string} name */
function pageOf(name) {
  const page = readFileSync(new URL(`${name}.md`, DOCS), 'utf8');
  const [, title = name] = /^# (.*)$/m.exec(page) ?? [];
  return { text: title.replaceAll('`', ''), link: `/docs/${name}` };
}
