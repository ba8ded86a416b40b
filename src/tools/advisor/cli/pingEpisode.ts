import { stabilityRules } from '../../../lab/predict/electionRules';
import { survivesPauseMs } from '../../../lab/predict/spurious/stallModel';
import type { Episode } from '../../../shared/delays/pingEpisode';
import type { ClusterDescription } from '../../../shared/predict/description';
import { episodeWarning } from '../../../shared/predict/episodeWarning';
import { note } from '../../../terminal/io/output';

/**
 * Warns if an episode of slow pings outlasts the pause that the given settings survive.
 *
 * @param rules those of a system that is only modelled
 */
export function noteEpisode(
  episode: Episode,
  cluster: ClusterDescription,
  rules = stabilityRules(cluster),
): void {
  const warning = episodeWarning(episode, {
    stall: cluster.stalls.duration,
    survivesPauseMs: survivesPauseMs(rules),
  });
  if (warning !== null) note(warning);
}
