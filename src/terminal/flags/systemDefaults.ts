import { LAB_PROFILES, SYSTEM_NODES } from '../../shared/systems/measured';
import { describeDefault, type Flag, type Flags } from '../commandLine/flag';

const OWN = 'that system’s';
const LOADS = Object.entries(LAB_PROFILES).flatMap(([id, { loadPerSecond }]) =>
  loadPerSecond > 0 ? `${id} ${loadPerSecond}` : [],
);

/** The defaults that `--system` replaces, in words. */
const WITH_SYSTEM: Readonly<Record<string, string>> = {
  nodes: String(SYSTEM_NODES),
  electionTimeout: OWN,
  heartbeat: OWN,
  preVote: OWN,
  checkQuorum: OWN,
  load: LOADS.join(', '),
};

/**
 * Returns the flags of a command that takes a system, with the defaults that then apply added to their help.
 *
 * @param own the command's own defaults for a system, in words. Undefined means that of the built-in nodes.
 * @param name the flag that names the system
 */
export function withSystemDefaults<Of extends Flags>(
  flags: Of,
  own: Readonly<Record<string, string | undefined>> = {},
  name = '--system',
): Of {
  const described = Object.entries(flags).map(([key, flag]): [string, Flag<unknown>] => {
    const instead = { ...WITH_SYSTEM, ...own }[key];
    if (instead === undefined) return [key, flag];
    const { about, defaultInWords } = flag;
    return defaultInWords === undefined
      ? [
          key,
          {
            ...flag,
            ...(flag.placeholder === null && { showsBothForms: true }),
            about: `${about}. With ${name}, the default is ${instead}`,
          },
        ]
      : [key, describeDefault(`${defaultInWords}; with ${name}, ${instead}`, flag)];
  });
  // The cast is safe: each flag keeps its key and its reader.
  return Object.fromEntries(described) as Of;
}
