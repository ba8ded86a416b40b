import type { RunSummary } from '../../../shared/results/runStatistics';
import type { Result } from './result';

type Figures = Pick<RunSummary, 'trials' | 'clean' | 'capped' | 'splitVoteRate' | 'downtimeIntervals'> & {
  readonly downtimeMs: Pick<RunSummary['downtimeMs'], 'p50' | 'p99'>;
};

/** A row of the table of ranges, on Live or in a comparison. */
export interface RangeRow {
  readonly id: string;
  readonly label: string;
  /** Differences that the label omits, such as faults or the heartbeat; may be empty. */
  readonly detail: string;
  readonly isCurrent?: boolean;
  readonly isRecommended?: boolean;
  /** The key that would measure an unmeasured row now. */
  readonly key?: string;
  /** Null for a current or recommended range without trials. */
  readonly measured:
    | (Pick<Result, 'of' | 'name' | 'startedAt' | 'experiment'> & {
        readonly summary: Figures;
        readonly parts: readonly Pick<Result, 'id' | 'of'>[];
      })
    | null;
}
