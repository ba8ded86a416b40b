import { duration, percent } from '../basics/format';
import { formatDistribution, type Distribution } from './distribution';
import type { DelayFacts } from './measured';
import { longestOf, type Episode } from './pingEpisode';
import { roundTripsInUse, type Places } from './places';

/** This file handles the loss and episodes of ping files: a caller uses them with `worstOf`, or names them as unused. */

export interface LinkFile {
  readonly delay: Distribution;
  /** Statistics of the file that the delay was read from, if any. */
  readonly facts?: DelayFacts | null | undefined;
  readonly episode?: Episode | undefined;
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

/** Returns the files whose samples are the round trip of some pair of sites. */
export function filesInUse<File extends LinkFile>(files: readonly File[], places: Places | null): File[] {
  if (places === null || files.length === 0) return [];
  const used = new Set(roundTripsInUse(places).map(([, , delay]) => formatDistribution(delay)));
  return files.filter(({ delay }) => used.has(formatDistribution(delay)));
}

/**
 * Names the faults of a file whose reader takes only its delays. Returns null if there are none.
 *
 * @param setLoss the instruction that a percentage completes, such as "use --loss"
 */
export function unusedFaults(
  { loss = 0, episode }: LinkFaults,
  reader: string,
  setLoss: string,
): string | null {
  if (loss === 0 && episode === undefined) return null;
  return [
    `${reader} takes only the delays from ping output.`,
    ...(loss > 0 ? [`To apply its loss, ${setLoss} ${percent(loss)}.`] : []),
    ...(episode
      ? [
          `An episode of ${episode.pings} slow or lost pings in a row, a pause of about ${duration(episode.pauseMs)}, is not reproduced; the advisor checks it.`,
        ]
      : []),
  ].join(' ');
}
