import {
  blocksOf,
  type Block,
  type Fact,
  type Parts,
  type Table,
  type Tone,
  type Value,
} from '../../shared/blocks/blocks';
import { wrap } from '../../shared/basics/characters';
import { colors } from './colours';

/** This file renders report blocks as terminal text. */

const NAME_WIDTH = 23;
const VALUE_WIDTH = 8;
/** Minimum terminal width at which text is wrapped, in characters. */
const NARROWEST = 40;
const STYLES: Readonly<Record<Tone, (text: string) => string>> = {
  strong: colors.bold,
  soft: colors.dim,
  good: colors.green,
  warn: colors.yellow,
  bad: colors.red,
};
const SIGNS: Partial<Record<Tone, string>> = { good: '✓ ', bad: '✕ ' };

/** Renders blocks as text with a leading empty line. @param columns wrap width; defaults to the terminal's */
export function blocksAsText(
  parts: Parts<Block>,
  columns = process.stdout.isTTY ? process.stdout.columns : Infinity,
): string {
  return ['', ...linesOf(blocksOf(parts), columns < NARROWEST ? Infinity : columns - 1, true), ''].join('\n');
}

/** Renders blocks as lines, with blank lines around sections, tables and top-level lists of facts. */
function linesOf(blocks: readonly Block[], width: number, isTop: boolean): string[] {
  const isGrid = (block?: Block) => block?.kind === 'table' || (isTop && block?.kind === 'facts');
  const standsApart = (block?: Block) => block?.kind === 'section' || isGrid(block);
  return blocks.flatMap((block, i) => {
    const lines = isTop && isGrid(block) ? indented(blockLines(block, width - 2)) : blockLines(block, width);
    return i > 0 && lines.length > 0 && (standsApart(block) || standsApart(blocks[i - 1]))
      ? ['', ...lines]
      : lines;
  });
}

function blockLines(block: Block, width: number): string[] {
  switch (block.kind) {
    case 'lead':
      return heading(block.value, width);
    case 'text':
      return wrap(block.value.text, width).map((line) => styled(line, block.value.tone));
    case 'list':
      return block.items.flatMap((item) =>
        wrap(item, width - 2).map((line, i) => `${i === 0 ? '-' : ' '} ${line}`),
      );
    case 'facts':
      return block.rows.map(factLine);
    case 'table':
      return tableLines(block, width);
    case 'figure':
      return [];
    case 'code':
      return [
        ...(block.label === '' ? [] : [`${block.label}:`]),
        ...indented(block.text.split('\n').map(colors.cyan)),
      ];
    case 'quote':
      return indented(block.lines.map(({ text, detail = '' }) => `${detail}  ${colors.dim(text)}`));
    case 'section':
      return [...heading(block.title, Infinity), ...indented(linesOf(block.blocks, width - 2, false))];
  }
}

function heading({ text, tone, detail }: Value, width: number): string[] {
  const lines = wrap(text, width).map((line) => colors.bold(styled(line, tone)));
  return detail ? [...lines.slice(0, -1), `${lines.at(-1) ?? ''}  ${colors.dim(detail)}`] : lines;
}

function factLine({ name, value: { text, tone, verdict, detail } }: Fact): string {
  const after = [
    verdict && styled(`${SIGNS[verdict.tone ?? 'soft'] ?? ''}${verdict.text} `, verdict.tone),
    detail && colors.dim(detail),
  ].filter(Boolean);
  const label = `${name.isMinor === true ? '  ' : ''}${name.text}`.padEnd(NAME_WIDTH);
  return [label, styled(after.length === 0 ? text : `${text} `.padEnd(VALUE_WIDTH), tone), ...after]
    .join(' ')
    .trimEnd();
}

/** Renders a table with details below their values. A table that is too wide becomes a name-value list per row. */
function tableLines({ caption, head, rows, isNumeric }: Table, width: number): string[] {
  const soft = (text = ''): Value => ({ text, tone: 'soft' });
  const grid = [
    ...(head.length === 0 ? [] : [head.map(({ text }) => soft(text))]),
    ...rows.flatMap((row) =>
      row.some(({ detail }) => detail) ? [row, row.map(({ detail }) => soft(detail))] : [row],
    ),
  ];
  const widths = (grid[0] ?? []).map((_, column) =>
    Math.max(...grid.map((row) => row[column]?.text.length ?? 0)),
  );
  if (head.length > 0 && widths.reduce((sum, one) => sum + one + 2, -2) > width) {
    return rows.flatMap(([first, ...values]) => [
      [head[0]?.text, first?.text].join(' ').trim(),
      ...indented(values.map((value, i) => factLine({ name: head[i + 1] ?? soft(), value }))),
    ]);
  }
  const padded = ({ text, tone }: Value, column: number): string => {
    const gap = ' '.repeat((widths[column] ?? 0) - text.length);
    const shown = text === '' ? '' : styled(text, tone);
    return isNumeric && column > 0 ? gap + shown : shown + gap;
  };
  return [
    ...(caption === '' ? [] : [colors.dim(caption)]),
    ...grid.map((row) => row.map(padded).join('  ').trimEnd()),
  ];
}

function styled(text: string, tone: Tone | undefined): string {
  return tone === undefined ? text : STYLES[tone](text);
}

function indented(lines: readonly string[]): string[] {
  return lines.map((line) => (line === '' ? '' : `  ${line}`));
}
