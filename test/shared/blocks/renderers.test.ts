import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { blockMarkup } from '../../../src/shared/report/blockMarkup';
import { html } from '../../../src/shared/report/markup';
import { blocksOf, table } from '../../../src/shared/blocks/blocks';
import { blocksAsText } from '../../../src/terminal/io/blockLines';
import { requireWellFormed } from '../../markup';
import { SAMPLE } from './sample';

it('the terminal draws every kind of block', async () => {
  await expect(stripVTControlCharacters(blocksAsText(SAMPLE, 60))).toMatchFileSnapshot('golden/terminal.txt');
});

it('a report draws every kind of block', async () => {
  const { text } = html`<div>${blocksOf(SAMPLE).map((block) => blockMarkup(block))}</div>`;
  requireWellFormed(text);
  await expect(
    text.replaceAll(/\n\s*/g, '').replaceAll(/(<\/(?:p|tr|div|h\d|pre|ul)>)/g, '$1\n'),
  ).toMatchFileSnapshot('golden/report.txt');
});

it('a table that is wider than the terminal becomes a list per row', () => {
  const wide = table(['', 'A', 'B'], [['Latency', 'x'.repeat(25), 'y'.repeat(25)]]);
  expect(
    stripVTControlCharacters(blocksAsText([wide], 50))
      .trim()
      .split(/\s+/),
  ).toEqual(['Latency', 'A', 'x'.repeat(25), 'B', 'y'.repeat(25)]);
});
