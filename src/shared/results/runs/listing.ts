import { z } from 'zod';
import { delayInShort } from '../../delays/delayWords';
import { hasLatencyLink } from '../../delays/places';
import { SETTINGS } from '../../settings/settings';
import { nameResults } from '../naming';
import { hasUnknownLinks } from './inexactSettings';
import { hasUnknownSettings, runIdSchema, type RunHead, type RunInfo } from './run';
import { sortOrderSchema } from './sorting';

/** This file defines what a window asks about stored runs. A window holds only the runs that it shows. */

/** Maximum number of runs of equal settings that Live reads. Every start would otherwise read all of their trials. */
export const MOST_RUNS_PER_ROW = 20;

export interface RunListing {
  readonly runIds: readonly string[];
  /** Phrases for the settings that all runs share, apart from those in the list's own columns. */
  readonly shared: readonly string[];
  /** All tags in alphabetical order, each with its number of runs. */
  readonly tags: readonly { readonly tag: string; readonly runs: number }[];
  /** All pinned runs, newest first. */
  readonly pinned: readonly Pick<RunInfo, 'runId' | 'name'>[];
  /** The `clusterKey` of every cluster that has a run for Live. */
  readonly clusters: readonly string[];
}

/** The settings that the list of runs shows in columns and marks of their own. */
export const LISTED_PATHS = ['engine', SETTINGS.electionTimeout.path, SETTINGS.latency.path];

export function timeoutsCell({ experiment: { cluster } }: RunHead): string {
  return `${cluster.electionTimeoutMinMs}–${cluster.electionTimeoutMaxMs}`;
}

export function latencyCell(run: RunHead): string {
  if (hasUnknownLinks(run)) return 'unknown';
  const { cluster } = run.experiment;
  if (!hasLatencyLink(cluster)) return 'by site';
  return `${delayInShort(cluster.latency)}${cluster.places ? ' in a site' : ''}`;
}

/** Returns an object that runs read together share only if they differ at most in seed and name. */
export function settingsKeyOf(run: RunHead): object {
  return hasUnknownSettings(run) ? run : run.experiment.cluster;
}

export interface ListNames {
  readonly shared: readonly string[];
  /** The phrases of each run's label, by its id. */
  readonly labels: ReadonlyMap<string, readonly string[]>;
}

/**
 * Names the oldest run of each set of settings, so that a new run renumbers no variant, and gives the others its label.
 *
 * @param runs newest first
 */
export function listNames(runs: readonly RunHead[]): ListNames {
  const alike = [...Map.groupBy(runs.toReversed(), settingsKeyOf).values()];
  const { shared, labels } = nameResults(
    alike.flatMap(([first]) => first ?? []),
    LISTED_PATHS,
  );
  const byRun = alike.flatMap((same, at) => same.map(({ runId }) => [runId, labels[at] ?? []] as const));
  return { shared, labels: new Map(byRun) };
}

export interface ListedRun extends RunInfo {
  /** The settings in which the run differs from the other listed runs, apart from `LISTED_PATHS`. May be empty. */
  readonly label: string;
}

export const runSearchSchema = z.strictObject({ query: z.string(), order: sortOrderSchema });
export type RunSearch = z.infer<typeof runSearchSchema>;

export const clusterRunsSchema = z.strictObject({
  /** A `clusterKey`. */
  cluster: z.string(),
  /** A run to include however old it is. */
  selectedId: runIdSchema.nullable(),
});
export type ClusterRunsRequest = z.infer<typeof clusterRunsSchema>;

export interface ClusterRun extends RunInfo {
  /** The number of older runs of the same settings that were left out. Set only on the newest run. */
  readonly olderRuns?: number;
}
