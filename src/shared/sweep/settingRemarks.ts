import { rangeInWords } from '../basics/format';
import { nodeTimeoutsInShort } from '../cluster/nodeTimeouts';
import { withheldVotesWarning } from '../cluster/withheldVotes';
import type { Experiment } from '../experiment/experiment';
import { settingsOf } from '../experiment/liveSettings';
import { SETTING_IDS, SETTINGS, type SettingId } from '../settings/settings';
import { quotedLabel, unusedInWords } from '../settings/unused';
import { leftOutFailures } from './failureAxis';
import { cellExperiments } from './grid';
import type { Sweep } from './sweep';
import { unusedAxisInWords } from './unusedAxes';

/**
 * Returns sentences on the settings of a sweep that do not do what they seem to. They need no trials.
 *
 * @param omitted fixed settings that need no remark, because the caller knows that the user chose them
 */
export function remarksOnSettings(
  sweep: Sweep,
  name = quotedLabel,
  omitted: readonly SettingId[] = [],
): string[] {
  const { base, axes } = sweep;
  const experiments = cellExperiments(sweep).flatMap((experiment) => experiment ?? []);
  const varied = new Set(axes.flatMap(({ parameter }) => SETTINGS[parameter].decides));
  const fixed = SETTING_IDS.filter((id) => {
    const { listed, decides } = SETTINGS[id];
    return listed !== 'never' && !omitted.includes(id) && !decides.some((what) => varied.has(what));
  });
  const isChosen = (id: SettingId): boolean =>
    !SETTINGS[id].isDefault(base) && SETTINGS[id].isUsual?.(base) !== true;
  return [
    ...leftOutFailures(sweep),
    withheldRemark(experiments),
    ...axes.map((_, along) => unusedAxisInWords(sweep, along, name)),
    ...fixed.filter(isChosen).map((id) => unusedInWords(id, experiments, name, SETTINGS[id].label)),
  ].filter((sentence) => sentence !== null);
}

/** Describes the first cell in which a node's minimum withholds a vote. Null if there is none. */
function withheldRemark(experiments: readonly Experiment[]): string | null {
  for (const experiment of experiments) {
    const settings = settingsOf(experiment);
    const warning = withheldVotesWarning(settings, experiment.conditions.down);
    if (warning !== null)
      return `The sweep includes ${rangeInWords(settings)} with ${nodeTimeoutsInShort(settings.nodeTimeouts ?? [])}. ${warning}`;
  }
  return null;
}
