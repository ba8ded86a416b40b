import { rangeInWords } from '../basics/format';
import { nodeTimeoutsInShort, shortestRange } from '../cluster/nodeTimeouts';
import { usualHeartbeatMs } from '../cluster/settings';
import { withheldVotesWarning } from '../cluster/withheldVotes';
import type { Experiment } from '../experiment/experiment';
import { settingsOf } from '../experiment/liveSettings';
import { defaultCapMs } from '../experiment/trialCap';
import { SETTING_IDS, SETTINGS, type SettingId } from '../settings/settings';
import { quotedLabel, unusedInWords } from '../settings/unused';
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
    !SETTINGS[id].isDefault(base) && (id !== 'trialCap' || base.trialCapMs !== defaultCapMs(base));
  return [
    withheldRemark(experiments),
    ...axes.map((_, along) => unusedAxisInWords(sweep, along, name)),
    ...fixed.filter(isChosen).map((id) => unusedInWords(id, experiments, name, SETTINGS[id].label)),
    fixed.includes('heartbeat') ? heartbeatRemark(experiments) : null,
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

/** Describes the cell whose default heartbeat is least suited to its ranges per node. Null if it suits every cell. */
function heartbeatRemark(experiments: readonly Experiment[]): string | null {
  const [worst] = experiments
    .filter(({ cluster }) => cluster.heartbeatMs === usualHeartbeatMs(cluster.electionTimeoutMinMs))
    .map((experiment) => ({
      heartbeatMs: experiment.cluster.heartbeatMs,
      lowestMs: shortestRange(settingsOf(experiment)).minMs,
    }))
    .filter(({ heartbeatMs, lowestMs }) => heartbeatMs !== usualHeartbeatMs(lowestMs))
    .sort((a, b) => b.heartbeatMs / b.lowestMs - a.heartbeatMs / a.lowestMs);
  if (worst === undefined) return null;
  const { heartbeatMs, lowestMs } = worst;
  return `The heartbeat is half of the cluster’s minimum timeout, and does not follow the ranges per node: it is ${heartbeatMs} ms where the lowest minimum is ${lowestMs} ms. For half of that, set the heartbeat to ${usualHeartbeatMs(lowestMs)} ms.`;
}
