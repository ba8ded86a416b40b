import { duration, percent } from '../basics/format';
import { formatDistribution, type Distribution } from './distribution';
import type { DelayFacts } from './measured';
import { longestOf, type Episode } from './pingEpisode';
import { roundTripsInUse, type LinkedServers, type Places } from './places';

/** This file decides which loss and episode a set of ping files gives. A loss that the user states takes precedence. */

export interface LinkFile {
  readonly delay: Distribution;
  /** Statistics of the file that the delay was read from, if any. */
  readonly facts?: DelayFacts | null | undefined;
  readonly episode?: Episode | undefined;
}

export interface NamedFile extends LinkFile {
  readonly name: string;
}

export interface LinkFaults {
  /** Probability that a message is lost, one way. Undefined if no file shows it. */
  readonly loss?: number | undefined;
  readonly episode?: Episode | undefined;
}

/** Returns the highest loss and the longest episode, because the models have one of each for all links. */
export function worstOf(files: readonly (LinkFile | undefined)[]): LinkFaults {
  const losses = files.flatMap((file) => file?.facts?.loss ?? []);
  return {
    loss: losses.length === 0 ? undefined : Math.max(...losses),
    episode: longestOf(files.flatMap((file) => file?.episode ?? [])),
  };
}

export function lossOf(files: readonly LinkFile[]): number {
  return worstOf(files).loss ?? 0;
}

/** Returns the files whose samples are one of these delays. Settings keep a file's samples, but not its name. */
export function filesWith<File extends LinkFile>(
  files: readonly File[],
  delays: readonly Distribution[],
): File[] {
  if (files.length === 0) return [];
  const used = new Set(delays.map(formatDistribution));
  return files.filter(({ delay }) => used.has(formatDistribution(delay)));
}

/** Returns the files whose samples are the round trip of some pair of sites. */
export function filesInUse<File extends LinkFile>(files: readonly File[], places: Places | null): File[] {
  return places === null
    ? []
    : filesWith(
        files,
        roundTripsInUse(places).map(([, , delay]) => delay),
      );
}

/** Returns the files whose samples are the latency, or the round trip of some pair of sites. */
export function filesOfLinks<File extends LinkFile>(
  files: readonly File[],
  { latency, places = null }: Pick<LinkedServers, 'latency' | 'places'>,
): File[] {
  return [...filesWith(files, [latency]), ...filesInUse(files, places)];
}

/**
 * Returns a sentence on the loss that applies and its source, or null if the files show no loss.
 *
 * @param applied null if a sweep varies the loss
 */
export function lossInWords(
  files: readonly NamedFile[],
  applied: number | null,
  links = 'every link',
): string | null {
  const loss = lossOf(files);
  const source = files.find(({ facts }) => facts?.loss === loss);
  if (loss === 0 || source === undefined) return null;
  if (applied !== loss)
    return `The ${applied === null ? 'varied loss' : `stated loss of ${percent(applied)}`} applies, in place of the ${percent(loss)} in ${source.name}.`;
  const highest = files.some((file) => lossOf([file]) < loss) ? ', which has the highest' : '';
  return `Loss ${percent(loss)} applies to ${links}, from ${source.name}${highest}.`;
}

/** Returns a sentence on the files' longest episode for a caller that does not check it, or null if they have none. */
export function unusedEpisode(files: readonly LinkFile[]): string | null {
  const { episode } = worstOf(files);
  return episode === undefined
    ? null
    : `An episode of ${episode.pings} slow or lost pings in a row, a pause of about ${duration(episode.pauseMs)}, is not reproduced; the advisor checks it.`;
}
