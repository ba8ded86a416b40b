import { plainLine } from '../basics/plainLine';
import type { Figure } from '../figures/plot';

/**
 * The one description of a result, which the terminal, the HTML report and the window draw. Build blocks with the
 * functions below: they make users' text safe to print, and leave out what is empty.
 */
export type Block =
  | { readonly kind: 'lead'; readonly value: Value }
  | { readonly kind: 'text'; readonly value: Value }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  /** Prominent facts are the few numbers that answer the question. */
  | { readonly kind: 'facts'; readonly rows: readonly Fact[]; readonly isProminent: boolean }
  | Table
  /** Only reports draw figures. A screen places its charts itself. */
  | { readonly kind: 'figure'; readonly figure: Figure; readonly caption: string }
  | { readonly kind: 'code'; readonly text: string; readonly label: string }
  /** Lines of a file, each with its source as the `detail`. */
  | { readonly kind: 'quote'; readonly lines: readonly Value[] }
  | Section;

export interface Section {
  readonly kind: 'section';
  readonly title: Value;
  readonly blocks: readonly Block[];
  /** The reader opens a folded section. The terminal prints it open. */
  readonly isFolded: boolean;
}

export interface Table {
  readonly kind: 'table';
  readonly caption: string;
  readonly head: readonly Value[];
  /** The first value of a row is its heading. */
  readonly rows: readonly (readonly Value[])[];
  /** Numbers are aligned to the right. */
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
  /** Shown smaller, beside or beneath the text: an interval, a source. */
  readonly detail?: string;
  /** Whether the value meets its goal. */
  readonly verdict?: Value;
  /** An explanation for the pointer. */
  readonly tip?: string;
  /** As the name of a fact: the fact belongs to the one before it. */
  readonly isMinor?: boolean;
}

export type Cell = string | Value;
/** Nested lists are flattened, and `null` and `false` are left out. */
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

/** A paragraph for each sentence that is given. */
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

/** A table of words. */
export function table(head: readonly Cell[], given: Rows, caption = ''): Table {
  const rows = given.flatMap((row) => (row ? [row.map(valueOf)] : []));
  return { kind: 'table', caption, head: head.map(valueOf), rows, isNumeric: false };
}

/** A table of numbers. */
export function numbers(head: readonly Cell[], rows: Rows, caption = ''): Table {
  return { ...table(head, rows, caption), isNumeric: true };
}

/** @param caption sentences */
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
  const open = section(title, ...parts);
  return open && { ...open, isFolded: true };
}
