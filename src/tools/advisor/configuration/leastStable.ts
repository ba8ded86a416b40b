import { survivesPauseMs } from '../../../lab/predict/spurious/stallModel';
import { inSeries } from '../../../shared/basics/format';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import type { Configuration, Problem } from '../../../shared/systems/system';
import { checkReading, HOST_COST } from './host';
import { mixedSettings, namesOf, type MixedSettings } from './mixedSettings';
import type { OpenValues } from './openValues';
import { unusedTimeouts, type UnusedTimeouts } from './unusedTimeouts';

/**
 * Returns the least stable reading of a text whose values conflict, with a warning, or why no reading is valid.
 *
 * @param mayBeSeveral whether the text may describe several servers, so that all values can be in force at once
 */
export function leastStable(
  id: SystemId,
  text: string,
  sections: readonly string[],
  open: OpenValues,
  mayBeSeveral: boolean,
): (Configuration & UnusedTimeouts & { mixed?: MixedSettings }) | Problem {
  let choices = [new Map<string, number | null>()];
  for (const [key, rivals] of open) {
    const values = [...new Set(rivals.map((rival) => rival?.value ?? null))];
    checkReading(choices.length * values.length * (text.length + HOST_COST));
    choices = choices.flatMap((chosen) => values.map((value) => new Map(chosen).set(key, value)));
  }
  const all = choices.map((chosen) => SYSTEMS[id].configuration(text, sections, undefined, chosen));
  const least = all.reduce((a, b) => (stabilityOf(b) < stabilityOf(a) ? b : a));
  if ('problem' in least) return least;
  const valid = all.filter((read) => 'setting' in read);
  const others = unusedTimeouts(text, sections, valid);
  const servers = valid.map(({ setting }, at) => ({ setting, name: `example server ${at + 1}` }));
  const mixed = mayBeSeveral ? mixedSettings(servers, false) : undefined;
  const unused = [conflictInWords(open, least), others.unused]
    .filter((words) => words !== undefined)
    .join(' ');
  return { ...least, ...others, isAssumed: false, unused, ...(mixed && { mixed }) };
}

/** The pause that a leader survives, in ms. PreVote breaks a tie. */
function stabilityOf(read: Configuration | Problem): number {
  if ('problem' in read) return Infinity;
  const { elections } = read.setting;
  return survivesPauseMs(elections) + (elections.preVote ? 0.5 : 0);
}

function conflictInWords(open: OpenValues, { setting }: Configuration): string {
  const conflicts = [...open.values()].map((rivals) => {
    const words = new Set(rivals.map((rival) => rival?.words ?? 'the default'));
    return namesOf(
      Array.from(words, (name) => ({ name })),
      'or',
    );
  });
  return `The configuration does not show whether every server runs with ${inSeries(conflicts, 'and with')}. This answer is for the least stable reading: ${setting.inShort}. For one server, provide only the values in force. For several, put a line such as "# host 1" above the settings of each.`;
}
