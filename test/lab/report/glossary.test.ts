import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { GLOSSARY } from '../../../src/shared/report/glossary';

/** The manual's terms for screens and files that no report describes. A report of failures explains their outcomes itself. */
const IN_NO_REPORT = ['availability', 'learner', 'lesson', 'scenario', 'timeline', 'trace'];
/** The terms that the meaning of another entry explains, with that entry. */
const EXPLAINED_UNDER: Record<string, string> = {
  cell: 'sweep',
  'charged write': 'fast mode',
  clean: 'contaminated',
  disturbance: 'trial',
  run: 'experiment',
  width: 'range',
};

const manual = readFileSync(new URL('../../../docs/glossary.md', import.meta.url), 'utf8');
const terms = [...manual.matchAll(/\*\*(.+?)\*\*/g)]
  .map(([, term]) => term!.toLowerCase().replace(/ (range|trial|timeout)$/, ''))
  .filter((term) => !IN_NO_REPORT.includes(term));
const meanings = new Map(
  GLOSSARY!.blocks
    .flatMap((block) => (block.kind === 'facts' ? block.rows : []))
    .map(({ name, value }) => [name.text.toLowerCase(), value.text]),
);

it('a report’s glossary explains every term of the manual’s that a report can use', () => {
  expect(terms).toContain('fragile');
  const isExplained = (term: string) =>
    meanings.has(term) || meanings.get(EXPLAINED_UNDER[term] ?? '')?.includes(term);
  expect(terms.filter((term) => !isExplained(term))).toEqual([]);
});
