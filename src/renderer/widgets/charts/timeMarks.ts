import { ref } from 'vue';
import type { LabEvent } from '../../../shared/cluster/labEvent';

/** The pointer's place on the shared time axis, in seconds before now (≤ 0); null when it is on no chart. */
export const timeCursor = ref<number | null>(null);

export interface Mark {
  /** Seconds before now, ≤ 0. */
  readonly x: number;
  readonly label: string;
  readonly kind: LabEvent['kind'];
}

/** Marks of a minute that are kept: a measurement makes several a second. */
const MOST_MARKS = 240;

/** Events with a marker in the last `shownMs`, oldest first. */
export function marksOf(events: readonly LabEvent[], nowMs: number, shownMs: number): readonly Mark[] {
  const marks: Mark[] = [];
  for (let i = events.length - 1; i >= 0 && marks.length < MOST_MARKS; i--) {
    const event = events[i];
    if (event === undefined || event.atMs < nowMs - shownMs) break;
    if (event.marker !== null)
      marks.push({ x: (event.atMs - nowMs) / 1000, label: event.marker, kind: event.kind });
  }
  return marks.reverse();
}
