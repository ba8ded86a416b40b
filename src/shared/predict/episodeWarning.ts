import { byAudience } from '../basics/audience';
import { duration } from '../basics/format';
import { longerThan } from '../delays/delayTail';
import type { Distribution } from '../delays/distribution';
import { episodeInWords, type Episode } from '../delays/pingEpisode';

interface Survival {
  /** The pause that the leader survives with the settings in question. */
  readonly survivesPauseMs: number;
  /** The pause that the leader survives today, if the settings in question are a change. */
  readonly currentPauseMs?: number | undefined;
  /** The duration of the stalls that the figures include. */
  readonly stall: Distribution;
  /** The field of the window that takes the episode. */
  readonly field?: string;
}

/** Returns a warning if an episode of slow pings outlasts the pause that the leader survives now or after a change. */
export function episodeWarning(
  episode: Episode | undefined,
  { survivesPauseMs, currentPauseMs = survivesPauseMs, stall, field = 'Stall duration' }: Survival,
): string | null {
  if (episode === undefined || episode.pauseMs <= Math.min(survivesPauseMs, currentPauseMs)) return null;
  const isEntered = longerThan(episode.pauseMs - 1, stall) >= 0.5;
  if (episode.pauseMs <= survivesPauseMs)
    return isEntered
      ? null
      : `${episodeInWords(episode)} The leader survives that only with the recommended timeouts.`;
  const step = 10 ** Math.max(0, Math.floor(Math.log10(episode.pauseMs)) - 1);
  const stallMs = Math.ceil(episode.pauseMs / step) * step;
  const found = `${episodeInWords(episode)} That is longer than the ${duration(survivesPauseMs)} pause that the leader survives, and no faster heartbeat cures it.`;
  if (isEntered) return found;
  const how = byAudience({ terminal: `--stall ${stallMs}`, window: `${stallMs} ms as ${field}` });
  return `${found} The figures treat delays and losses as independent, so enter the episode as a stall: ${how}.`;
}
