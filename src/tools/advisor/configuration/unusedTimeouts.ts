import { inSeries, plural } from '../../../shared/basics/format';
import { KeysInText } from '../../../shared/systems/keysInText';
import type { Configuration } from '../../../shared/systems/system';

const MOST_NAMED = 6;

export interface UnusedTimeouts {
  /** A warning that names the timing values in the text that no server got, or that conflict. */
  readonly unused?: string | undefined;
  /** Whether a server was given the default of an option for which the text has an unused value. */
  readonly isDefaultInDoubt?: boolean | undefined;
}

/**
 * Finds the timing values in a text that no server got. The raw text is searched too, so that a value is
 * found even if a parser or a reader of hosts dropped it.
 *
 * @param servers the configuration of each server, or the one that all have
 */
export function unusedTimeouts(
  text: string,
  sections: readonly string[],
  servers: readonly Configuration[],
): UnusedTimeouts {
  const [first] = servers;
  if (first === undefined) return {};
  const given = new KeysInText(text, [...new Set([...sections, text])], first.system.syntax);
  const unused = new Map<string, string>();
  const replaced = new Set<string>();
  for (const key of new Set(servers.flatMap(({ values }) => [...values.keys()]))) {
    const used = new Set(servers.map(({ values }) => values.get(key)));
    const hasDefault = used.has(null);
    const dropped = given.assignmentsOf(key, hasDefault).filter(({ value }) => !used.has(value));
    // A misspelt key sets nothing, so one server may lack the value that another has.
    const misspelt = given.misspellingsOf(key).filter(({ value }) => used.size > 1 || !used.has(value));
    for (const { value, words } of [...dropped, ...misspelt]) {
      unused.set(`${key} ${value}`, words);
      if (hasDefault) replaced.add(key);
    }
  }
  if (unused.size === 0) return {};
  const all = [...new Set(unused.values())];
  const more = all.length > MOST_NAMED ? [plural(all.length - MOST_NAMED, 'other value')] : [];
  const subject = `${inSeries([...all.slice(0, MOST_NAMED), ...more])} in the configuration ${all.length > 1 ? 'were' : 'was'} not used`;
  if (replaced.size === 0) return { unused: `${subject}: other values in it take precedence.` };
  return {
    isDefaultInDoubt: true,
    unused: `${subject}: the text does not show that a server of ${first.system.name} reads ${all.length > 1 ? 'them' : 'it'}. If one does, this answer does not apply: enter just ${inSeries([...replaced].map((key) => `${key}=VALUE`))}.`,
  };
}
