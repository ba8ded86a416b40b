import { cached } from '../../../shared/basics/cache';
import { TYPE_PX } from '../ui/typeScale';

export interface Interval {
  readonly left: number;
  readonly right: number;
}

export interface LabelWish {
  /** The position that the label names, px. The label starts there if it can, and always touches it. */
  readonly x: number;
  /** The possible texts, preferred first. */
  readonly texts: readonly string[];
}

export interface PlacedLabel<Wish> extends Interval {
  readonly wish: Wish;
  readonly text: string;
}

const GAP_PX = 8;
/** Widths of characters in the window's font, in em. Text cannot be measured in an export, so these are generous. */
const WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ .,:·|ijlI]/, 0.29],
  [/[ftr]/, 0.39],
  [/[mwMW→…]/, 0.92],
  [/[A-Z]/, 0.72],
  [/[\d≥−×]/, 0.65],
];
const USUAL_WIDTH = 0.6;
const knownWidths = new Map<string, number>();
const widthOf = (character: string): number =>
  WIDTHS.find(([kind]) => kind.test(character))?.[1] ?? USUAL_WIDTH;

export function textWidth(text: string, sizePx: number = TYPE_PX.small): number {
  let em = 0;
  for (const character of text) em += cached(knownWidths, character, widthOf);
  return em * sizePx;
}

/** Returns the first text that fits into `roomPx`, or undefined if none does. */
export function fitting(
  texts: readonly string[],
  roomPx: number,
  sizePx: number = TYPE_PX.small,
): string | undefined {
  return texts.find((text) => textWidth(text, sizePx) <= roomPx);
}

/**
 * Places labels in one row without overlap. Every label first claims room for its shortest text, in the given order,
 * and then grows into the room that is left. A label without room is omitted.
 *
 * @param taken parts of the row that are occupied already
 */
export function placeLabels<Wish extends LabelWish>(
  wishes: readonly Wish[],
  row: Interval,
  taken: readonly Interval[] = [],
): readonly PlacedLabel<Wish>[] {
  const placed = new Map<Wish, PlacedLabel<Wish>>();
  const place = (wish: Wish, texts: readonly string[]): void => {
    const others = [...taken, ...[...placed.values()].filter((label) => label.wish !== wish)];
    const room = roomAround(wish.x, row, others);
    const text = room && fitting(texts, room.right - room.left);
    if (room === null || text === undefined || text === null) return;
    const width = textWidth(text);
    const left = Math.max(room.left, Math.min(wish.x, room.right - width));
    placed.set(wish, { wish, text, left, right: left + width });
  };
  for (const wish of wishes) place(wish, wish.texts.toSorted((a, b) => a.length - b.length).slice(0, 1));
  for (const wish of wishes) if (placed.has(wish)) place(wish, wish.texts);
  return [...placed.values()];
}

/** Returns the free part of the row around `x`, or null if `x` is occupied. */
function roomAround(x: number, row: Interval, taken: readonly Interval[]): Interval | null {
  let { left, right } = row;
  for (const other of taken) {
    if (other.right <= x) left = Math.max(left, other.right + GAP_PX);
    else if (other.left >= x) right = Math.min(right, other.left - GAP_PX);
    else return null;
  }
  return { left, right };
}
