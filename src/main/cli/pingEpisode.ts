import { stabilityOf } from '../../lab/predict/stability';
import { survivesPauseMs } from '../../lab/predict/stallModel';
import type { Episode } from '../../shared/delays/pingEpisode';
import { ASSUMED_STALLS, type Recommendation } from '../../shared/predict/advice';
import { episodeWarning } from '../../shared/predict/episodeWarning';
import type { PredictRequest, SimulatedSettings } from '../../shared/predict/prediction';
import type { ElectionRules } from '../../shared/systems/elections';
import { note } from '../../terminal/io/output';

/**
 * Warns if an episode of slow pings outlasts the pause that the given settings or the recommended range survive.
 *
 * @param rules those of a system that is only modelled
 */
export function noteEpisode(
  episode: Episode,
  { settings, system, stalls = ASSUMED_STALLS }: PredictRequest & SimulatedSettings,
  recommendation: Recommendation | null,
  rules: ElectionRules | undefined,
): void {
  const warning = episodeWarning(episode, {
    stall: stalls.duration,
    currentPauseMs: recommendation?.current.outlook.survivesPauseMs,
    survivesPauseMs:
      recommendation?.recommended.outlook.survivesPauseMs ??
      (rules
        ? survivesPauseMs(rules)
        : stabilityOf({ ...settings, ...(system && { system }) }).survivesPauseMs),
  });
  if (warning !== null) note(warning);
}
