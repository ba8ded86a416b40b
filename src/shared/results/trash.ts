import type { Searchable } from '../basics/search';
import { labelTexts, type Labelled } from './labels';
import { renamedPart } from './resultId';

/** The outcome of deleting a run or sweep. */
export interface Deletion {
  /** Restores the result. Null if nothing was deleted, because the disk is too full to use the trash. */
  readonly undoToken: string | null;
  /** The result's folder, if it remains because it holds files that the lab did not store. */
  readonly keptFolder?: string;
}

/** A run or sweep that can be restored from the trash. Times are in UTC, ISO 8601. */
export interface DeletedResult extends Labelled {
  readonly kind: 'run' | 'sweep';
  /** The result's id before its deletion. Several deleted results may share it. */
  readonly id: string;
  readonly undoToken: string;
  /** Null if the result cannot be read. */
  readonly startedAt: string | null;
  readonly deletedAt: string;
}

/** The trash knows a run's settings only from its generated name, so each part of a name is a label. */
export function textsOfDeleted(result: DeletedResult): Searchable {
  const { labels, notes } = labelTexts(result);
  const parts = labels.flatMap((label) => label.split(', '));
  const isOff = (part: string): boolean => part.startsWith('no ');
  return {
    labels: [...parts.filter((part) => !isOff(part)), result.id, renamedPart(result.id), result.kind],
    defaults: parts.filter(isOff),
    notes,
  };
}

export interface TrashContents {
  readonly runs: number;
  readonly sweeps: number;
  /** The space that emptying the trash would free. */
  readonly bytes: number;
  /** Paths of the files and folders in the trash that the lab did not store, and therefore never erases. */
  readonly others: readonly string[];
}
