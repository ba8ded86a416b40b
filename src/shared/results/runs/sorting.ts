import { z } from 'zod';
import { whyNoRate } from '../headlineRate';
import type { RunHead, RunInfo } from './run';

export const sortOrderSchema = z.strictObject({
  by: z.enum(['name', 'started', 'trials', 'split', 'p50', 'p99']),
  descending: z.boolean(),
});
export type SortOrder = z.infer<typeof sortOrderSchema>;
export type SortKey = SortOrder['by'];

type Figures = Readonly<Record<Exclude<SortKey, 'name' | 'started'>, number | null>>;

interface Sortable {
  readonly head: RunHead;
  readonly figures: Figures | null;
}

export function needsFigures(by: SortKey): by is keyof Figures {
  return by !== 'name' && by !== 'started';
}

export function figuresOf(run: RunInfo | null): Figures | null {
  if (!run?.summary) return null;
  const { trials, splitVoteRate, downtimeMs } = run.summary;
  const split = whyNoRate(run.experiment.kind, run.summary) === null ? splitVoteRate.value : null;
  return { trials, split, p50: downtimeMs.p50, p99: downtimeMs.p99 };
}

/** Sorts runs with pinned ones first, then in the given order. Unknown values come last in either direction. */
export function sortedRuns(runs: readonly Sortable[], { by, descending }: SortOrder): RunHead[] {
  const sign = descending ? -1 : 1;
  const sorted = runs.toSorted((a, b) => {
    if (a.head.pinned !== b.head.pinned) return a.head.pinned ? -1 : 1;
    const [x, y] = [keyOf(a, by), keyOf(b, by)];
    if (x === null || y === null) return Number(x === null) - Number(y === null);
    return typeof x === 'string' && typeof y === 'string'
      ? sign * x.localeCompare(y)
      : sign * (Number(x) - Number(y));
  });
  return sorted.map(({ head }) => head);
}

function keyOf({ head, figures }: Sortable, by: SortKey): string | number | null {
  if (needsFigures(by)) return figures?.[by] ?? null;
  return by === 'name' ? head.name : head.startedAt;
}
