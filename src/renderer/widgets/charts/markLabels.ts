import type { Mark } from '../../../shared/figures/plot';

/** Number of marks at or above which a chart is crowded. */
export const CROWD = 14;

/**
 * Selects the marks whose labels fit without overlap, newest first. On a crowded chart, only isolated marks are
 * labelled: at one crash per second, each new label would otherwise change all the others.
 */
export function labelled(
  marks: readonly Mark[],
  toPixel: (x: number) => number,
  widthOf: (label: string) => number,
  right: number,
): ReadonlySet<Mark> {
  const chosen = new Set<Mark>();
  let free = right;
  for (const mark of marks.toReversed()) {
    const x = toPixel(mark.x) + 3;
    const limit = free;
    if (marks.length >= CROWD) free = toPixel(mark.x) - 4;
    if (x + widthOf(mark.label) > limit) continue;
    chosen.add(mark);
    free = toPixel(mark.x) - 4;
  }
  return chosen;
}
