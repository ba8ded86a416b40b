import { plainLine } from '../basics/plainLine';
import type { Figure } from '../figures/plot';

/**
 * An output-independent piece of a result, rendered by the terminal, the HTML report and the UI. Create blocks with
 * this module's builder functions, which sanitize user text and omit empty content.
 */
export type Block =
  | { readonly kind: 'lead'; readonly value: Value }
  | { readonly kind: 'text'; readonly value: Value }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  /** A list of name-value pairs. `isProminent` highlights the few numbers that are the main result. */
  | { readonly kind: 'facts'; readonly rows: readonly Fact[]; readonly isProminent: boolean }
  | Table
  /** A figure, rendered only in HTML reports. The UI places its own charts. */
  | { readonly kind: 'figure'; readonly figure: Figure; readonly caption: string }
  | { readonly kind: 'code'; readonly text: string; readonly label: string }
  /** Lines quoted from a file, each with its source in `detail`. */
  | { readonly kind: 'quote'; readonly lines: readonly Value[] }
  | Section;

export interface Section {
  readonly kind: 'section';
  readonly title: Value;
  readonly blocks: readonly Block[];
  /** Whether the section starts collapsed. The terminal always prints it expanded. */
  readonly isFolded: boolean;
}

export interface Table {
  readonly kind: 'table';
  readonly caption: string;
  readonly head: readonly Value[];
  /** The table's rows. The first value of each row is the row heading. */
  readonly rows: readonly (readonly Value[])[];
  /** Whether the table holds numbers, which are right-aligned. */
  readonly isNumeric: boolean;
}

export interface Fact {
  readonly name: Value;
  readonly value: Value;
}

export type Tone = 'strong' | 'soft' | 'good' | 'warn' | 'bad';

export interface Value {
  readonly text: string;
  readonly tone?: Tone;
  /** Secondary text shown smaller beside or below the value, such as a confidence interval or a source. */
  readonly detail?: string;
  /** A label stating whether the value meets its goal, such as "met" or "missed". */
  readonly verdict?: Value;
  readonly tip?: string;
  /** On the name of a fact, marks that fact as a sub-item of the preceding one. */
  readonly isMinor?: boolean;
}

export type Cell = string | Value;
/** A list of parts in which nested lists are flattened, and `null` and `false` are dropped. */
export type Parts<Part> = readonly (Part | null | false | Parts<Part>)[];
type Row = readonly [name: Cell, value: Cell];

export function blocksOf(...parts: Parts<Block>): Block[] {
  return parts.flatMap((part) =>
    part === null || part === false ? [] : 'kind' in part ? part : blocksOf(...part),
  );
}

function valueOf(cell: Cell): Value {
  if (typeof cell === 'string') return { text: plainLine(cell) };
  return { ...cell, text: plainLine(cell.text), detail: plainLine(cell.detail ?? '') };
}

export function lead(cell: Cell): Block {
  return { kind: 'lead', value: valueOf(cell) };
}

/** Builds one paragraph per string, skipping null and empty strings. */
export function text(sentences: string | null | readonly (string | null)[], tone?: Tone): Block[] {
  return [sentences]
    .flat()
    .flatMap((sentence) =>
      sentence ? { kind: 'text', value: valueOf({ text: sentence, ...(tone && { tone }) }) } : [],
    );
}

export function list(items: readonly string[]): Block | null {
  return items.length === 0 ? null : { kind: 'list', items: items.map(plainLine) };
}

export function facts(given: readonly (Row | null | false)[], isProminent = false): Block | null {
  const rows = given.flatMap((row) => (row ? { name: valueOf(row[0]), value: valueOf(row[1]) } : []));
  return rows.length === 0 ? null : { kind: 'facts', rows, isProminent };
}

type Rows = readonly (readonly Cell[] | false)[];

/** Builds a table of left-aligned text. Rows that are `false` are omitted. */
export function table(head: readonly Cell[], given: Rows, caption = ''): Table {
  const rows = given.flatMap((row) => (row ? [row.map(valueOf)] : []));
  return { kind: 'table', caption, head: head.map(valueOf), rows, isNumeric: false };
}

export function numbers(head: readonly Cell[], rows: Rows, caption = ''): Table {
  return { ...table(head, rows, caption), isNumeric: true };
}

/** Builds a figure block. @param caption sentences to join into the caption; `false` entries are skipped */
export function figure(drawn: Figure, ...caption: readonly (string | false)[]): Block {
  return { kind: 'figure', figure: drawn, caption: caption.filter(Boolean).join(' ') };
}

export function code(lines: string, label = ''): Block {
  return { kind: 'code', text: lines, label };
}

export function quote(lines: readonly Cell[]): Block | null {
  return lines.length === 0 ? null : { kind: 'quote', lines: lines.map(valueOf) };
}

export function section(title: Cell, ...parts: Parts<Block>): Section | null {
  const blocks = blocksOf(...parts);
  return blocks.length === 0 ? null : { kind: 'section', title: valueOf(title), blocks, isFolded: false };
}

export function folded(title: Cell, ...parts: Parts<Block>): Section | null {
  return asFolded(section(title, ...parts));
}

export function asFolded(open: Section | null): Section | null {
  return open && { ...open, isFolded: true };
}
