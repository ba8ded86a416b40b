import { cached } from '../../../shared/basics/cache';
import { LabError } from '../../../shared/basics/errors';
import { checkSize } from '../../../shared/basics/limits';
import { same } from '../../../shared/basics/same';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { checkReading, HOST_COST, type Host } from './host';
import { hostsInPaste } from './joinedFiles';
import { leastStable } from './leastStable';
import { mixedSettings, namesOf, shortestFirst, type MixedSettings } from './mixedSettings';
import { LISTS_HOSTS, NOT_SAVED, repaired } from './pastedText';
import { sectionsIn, treesIn } from './sections';
import { serversAmong } from './servers';
import { withoutUnloaded } from './unloadedFiles';
import { unusedTimeouts, type UnusedTimeouts } from './unusedTimeouts';
import type { Configuration as OneConfiguration, Problem } from '../../../shared/systems/system';

export interface Configuration extends OneConfiguration, UnusedTimeouts {
  /** Set if the text lists servers that differ. `setting` is then the one with the shortest timeout. */
  readonly mixed?: MixedSettings;
}

type Named<T> = T & { readonly name: string };

const PASTE_AGAIN =
  'Paste your configuration again, or empty the field for the defaults. It was not saved, because its timing settings could not be told from the rest, which may hold secrets.';
const UNPARSED_HOSTS =
  'This text is not valid YAML, so its hosts were not told apart: the last value of each option is applied to every server. If they differ, correct the YAML.';

/**
 * Parses a pasted configuration: flags, environment variables, code, or a YAML, TOML, JSON, HCL or properties file.
 * Empty text yields the system's defaults. Importing this function loads the parsers for these formats.
 */
export function readConfiguration(id: SystemId, given: string): Configuration | Problem {
  if (given.trim() === NOT_SAVED) return { problem: PASTE_AGAIN };
  try {
    checkSize('This text', given.length, 'configuration');
    const { text: pasted, unloaded } = withoutUnloaded(id, given);
    const read = readLoaded(id, pasted);
    if ('problem' in read || unloaded.length === 0) return read;
    const ignored = `Ignored ${namesOf(unloaded.map((name) => ({ name })))}: ${read.system.name} loads only its own .hcl and .json files.`;
    return { ...read, origin: [...read.origin, ignored] };
  } catch (error) {
    if (error instanceof LabError) return { problem: error.message };
    throw error;
  }
}

function readLoaded(id: SystemId, pasted: string): Configuration | Problem {
  const text = repaired(pasted);
  const trees = treesIn(text);
  const sections = sectionsIn(text, 0, trees);
  const { hosts, open, count = 1 } = hostsInPaste(id, pasted, trees);
  if (open !== undefined && open.size > 0) return leastStable(id, text, sections, open, count > 1);
  const servers = readServers(id, text, hosts);
  if ('problem' in servers) return servers;
  const hasOwnGroup = hosts.some(
    ({ form, kinds }) => form === 'machine' && kinds.some((kind) => kind.includes(id)),
  );
  const read = combined(servers, SYSTEMS[id].configuration(text, sections), hasOwnGroup);
  if ('problem' in read) return read;
  const unused = unusedTimeouts(text, sections, servers.length > 0 ? servers : [read]);
  const isUnparsed = trees === null && hosts.length === 0 && LISTS_HOSTS.test(text) && !read.isAssumed;
  return {
    ...read,
    ...(isUnparsed && { origin: [UNPARSED_HOSTS, ...read.origin] }),
    ...unused,
  };
}

/** Reads a text once for each of the system's servers among its hosts. */
function readServers(
  id: SystemId,
  text: string,
  hosts: readonly Host[],
): Named<OneConfiguration>[] | Problem {
  let characters = 0;
  const spend = (texts: readonly string[]): void => {
    characters += texts.reduce((sum, { length }) => sum + length, HOST_COST);
    checkReading(characters);
  };
  const read = (context: string, [own = [], ...inherited]: Host['layers']): OneConfiguration | Problem => {
    spend([context]);
    return SYSTEMS[id].configuration(context, own, inherited);
  };
  const setsTiming = ({ layers }: Host): boolean => {
    const alone = read(layers.flat().join('\n'), layers);
    return !('problem' in alone) && !alone.isAssumed;
  };
  const known = new Map<string, OneConfiguration | Problem>();
  const all = serversAmong(id, hosts, setsTiming).map(({ name, layers, shared }) => {
    const key = JSON.stringify([layers, shared]);
    spend([key]);
    return { ...cached(known, key, () => read(text, [...layers, shared])), name };
  });
  const servers = all.filter((server) => 'setting' in server);
  const refused = all.find((server) => 'problem' in server);
  if (refused !== undefined)
    return { problem: `${servers.length > 0 ? `${namesOf([refused])}: ` : ''}${refused.problem}` };
  return servers;
}

/**
 * Combines the servers' configurations. Returns `whole` if there are none, or if that is what they all have.
 *
 * @param isRecognised whether the text is known to belong to the system, even if no server sets an option
 */
function combined(
  servers: readonly Named<OneConfiguration>[],
  whole: OneConfiguration | Problem,
  isRecognised: boolean,
): Configuration | Problem {
  const [shortest] = servers.toSorted(shortestFirst);
  if (shortest === undefined) return whole;
  const { system, setting, isAssumed, values, origin } = shortest;
  const unsetVariables = [...new Set(servers.flatMap((server) => server.unsetVariables))];
  const read = { system, setting, isAssumed, values, unsetVariables, origin };
  const mixed = mixedSettings(servers);
  if (mixed !== undefined) return { ...read, isAssumed: false, mixed };
  if ('problem' in whole ? isAssumed && !isRecognised : same(whole.setting.elections, setting.elections))
    return { ...whole, ...('setting' in whole && { unsetVariables }) };
  const scope = `Only the values that apply to ${namesOf(servers)} were used.`;
  return { ...read, origin: [...origin, scope] };
}
