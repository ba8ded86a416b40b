import { LabError } from '../../../shared/basics/errors';
import type { CurrentSetting, OtherFileUse } from '../../../shared/diagnosis/diagnosis';
import type { Findings } from '../../../shared/diagnosis/findings';
import { SYSTEMS } from '../../../shared/systems';
import { configuredTimeoutMs } from '../../../shared/systems/elections';
import { readConfiguration, type Configuration } from '../../advisor/configuration/readKeys';
import { clusterSizeIn } from '../../advisor/configuration/clusterSize';
import { serverMarks } from '../../advisor/configuration/serverMarks';
import { unloadedAmong } from '../../advisor/configuration/unloadedFiles';
import { TRAITS } from '../systemTraits';
import type { Problem } from '../../../shared/systems/system';
import {
  agreesWithLogs,
  contradiction,
  impliedTiming,
  loggedConfiguration,
  loggedTimeoutMs,
  versionComment,
} from '../diagnosis/loggedConfiguration';

export interface TextFile {
  readonly name: string;
  readonly text: string;
}

export const unusedFile = (name: string, detail: string): OtherFileUse => ({ name, usedAs: null, detail });

interface Read extends Configuration {
  readonly text: string;
}

export interface CurrentConfiguration extends Read {
  readonly source: CurrentSetting['source'];
  /** Sentence explaining why non-default timeouts are assumed, or null if they are not. */
  readonly assumption: string | null;
  /** Number of voters stated in the configuration, or null if it gives no reliable number. */
  readonly voters: number | null;
  readonly notes: readonly string[];
  readonly uses: readonly OtherFileUse[];
}

/** Matches timeout settings. A file that has them was probably meant as a configuration, so its errors are reported. */
const TIMING_WORDS = /election.?(?:timeout|timer)|heartbeat.?(?:interval|timeout)|_multiplier/i;

/**
 * Determines the cluster's current configuration. The user's text (`given`) overrides the logs, and the logs override
 * files because they show what the servers ran with. A file that agrees with the logs is still used, for its syntax and
 * for values that the logs lack.
 *
 * @throws LabError `bad-argument` if `given` cannot be parsed
 */
export function currentConfiguration(
  findings: Findings,
  files: readonly TextFile[],
  given: string | undefined,
): CurrentConfiguration {
  const { logged, hasTimeout, notes, assumption } = fromLogs(findings);
  // The logs may be those of any one server.
  const agrees = (read: Read): boolean =>
    (read.mixed?.servers ?? [read]).some(({ setting }) => agreesWithLogs(setting, logged.setting, findings));
  const conflict = (name: string, { setting }: Read): string =>
    `${name} sets ${setting.inShort}, but the logs show ${contradiction(setting, findings.settings) ?? logged.setting.inShort}.`;
  const candidates = readFiles(findings, files);
  const usable = candidates.flatMap(({ name, read }) => ('problem' in read ? [] : [{ name, read }]));
  const uses = (chosen: Read | null): OtherFileUse[] =>
    candidates.map(({ name, read }) => {
      if ('problem' in read) return unusedFile(name, read.problem);
      if (read === chosen) return { name, usedAs: 'configuration', detail: read.origin.join(' ') };
      if (read.isAssumed) return unusedFile(name, read.unused ?? 'It has no timeouts.');
      return unusedFile(name, `It sets ${read.setting.inShort}. Another source takes precedence.`);
    });

  if (given !== undefined) {
    const read = readGiven(findings, given, hasTimeout || assumption !== null ? logged : null);
    const differs = agrees(read) ? [] : [`${conflict('Your configuration', read)} Yours is used.`];
    return {
      ...read,
      source: read.isAssumed ? 'assumed' : 'given',
      assumption: null,
      voters: clusterSizeIn(findings.system, given),
      notes: [...notesOn(read), ...differs],
      uses: uses(null),
    };
  }
  // A file without timeouts may be the rest of a server's configuration, unless it names another server.
  const setters = usable.filter(({ read }) => !read.isAssumed).map(({ read }) => serverMarks(read.text).name);
  const isSilent = ({ isAssumed, text }: Read): boolean => {
    const { name } = serverMarks(text);
    return isAssumed && (name === undefined || setters.some((other) => (other ?? name) === name));
  };
  // Prefer the file with the shortest timeout: where servers differ, the shortest timeout starts the elections.
  const [file] = usable
    .filter(({ read }) => agrees(read) && !(read.isAssumed && assumption !== null))
    .sort(
      (a, b) => Number(isSilent(a.read)) - Number(isSilent(b.read)) || timeoutOf(a.read) - timeoutOf(b.read),
    );
  const conflicts = usable.flatMap(({ name, read }) => {
    if (read.isAssumed) return [];
    if (!agrees(read)) return `${conflict(name, read)} The logs are used.`;
    if (file === undefined || timeoutOf(read) === timeoutOf(file.read)) return [];
    return `${name} and ${file.name} set different timeouts. The shorter one, in ${file.name}, is used. Leave it out if the other overrides it.`;
  });
  const read = file === undefined ? logged : withLoggedPreVote(findings, file.read);
  return {
    ...read,
    source: hasTimeout ? 'logs' : file === undefined || read.isAssumed ? 'assumed' : 'file',
    assumption: file === undefined ? assumption : null,
    voters:
      usable.map((one) => clusterSizeIn(findings.system, one.read.text)).find((size) => size !== null) ??
      null,
    notes: [...notesOn(file?.read), ...notes, ...conflicts],
    uses: uses(file?.read ?? null),
  };
}

function notesOn(read: Read | undefined): string[] {
  return [read?.mixed?.words.join(' '), read?.unused].filter((note) => note !== undefined);
}

const timeoutOf = ({ setting }: Read): number => configuredTimeoutMs(setting.elections);

interface LoggedSettings extends Pick<CurrentConfiguration, 'notes' | 'assumption'> {
  readonly logged: Read;
  /** True if the logs state the election timeout. */
  readonly hasTimeout: boolean;
}

function fromLogs(findings: Findings): LoggedSettings {
  const defaults = withVersion(findings, '');
  if ('problem' in defaults) throw new LabError('bad-file', defaults.problem);
  const implied = impliedTiming(findings, defaults.setting);
  const read = withVersion(findings, loggedConfiguration({ ...findings, ...implied }));
  if ('problem' in read) {
    const notes = [`The settings in the logs were not used: ${read.problem}`];
    return { logged: defaults, hasTimeout: false, notes, assumption: null };
  }
  const assumption =
    implied &&
    `The logs do not state the timeout, and show ${implied.why}, so ${read.setting.inShort} is assumed. If yours differs, add your configuration.`;
  return { logged: read, hasTimeout: loggedTimeoutMs(findings) !== undefined, notes: [], assumption };
}

/** Combines a file's timeouts with the PreVote state from the logs, since files often leave PreVote at its default. */
function withLoggedPreVote(findings: Findings, file: Read): Read {
  const { elections } = file.setting;
  if ((findings.settings.preVote ?? elections.preVote) === elections.preVote) return file;
  const heartbeat = TRAITS[findings.system].runsEtcd && { heartbeatMs: elections.heartbeatMs };
  const settings = { ...findings.settings, ...heartbeat, electionTimeoutMs: timeoutOf(file) };
  const read = withVersion(findings, loggedConfiguration({ ...findings, settings }));
  return 'problem' in read ? file : { ...read, isAssumed: file.isAssumed };
}

/** Parses the user's configuration. Text without timeouts, such as `pre-vote=true`, is added to the logged settings. */
function readGiven(findings: Findings, given: string, logged: Read | null): Read {
  const alone = readConfiguration(findings.system, given);
  if ('problem' in alone) throw new LabError('bad-argument', alone.problem);
  const base = alone.isAssumed ? logged : null;
  const read = withVersion(findings, base === null ? given : `${base.text}\n${given}`);
  return 'problem' in read
    ? (base ?? { ...alone, text: given })
    : { ...read, unused: alone.unused, isDefaultInDoubt: alone.isDefaultInDoubt };
}

function readFiles(findings: Findings, files: readonly TextFile[]): { name: string; read: Read | Problem }[] {
  const unloaded = unloadedAmong(
    findings.system,
    files.map(({ name }) => name),
  );
  return files.map(({ name, text }) => ({
    name,
    read: unloaded.includes(name)
      ? { problem: 'The server loads only its own .hcl and .json files.' }
      : readFile(findings, text),
  }));
}

function readFile(findings: Findings, text: string): Read | Problem {
  const { name } = SYSTEMS[findings.system];
  const unknown = {
    problem: `It is not a log or a configuration of ${name}, nor metrics or the output of fio, ioping or ping.`,
  };
  if (text.trim() === '') return { problem: 'It is empty.' };
  // Parse without the version comment first, because that comment could make unrelated text pass as a configuration.
  const alone = readConfiguration(findings.system, text);
  if ('problem' in alone) return TIMING_WORDS.test(text) ? alone : unknown;
  if (findings.system === 'consul' && alone.system.name !== name)
    return { problem: `It configures ${alone.system.name}, and the logs are from ${name}.` };
  const read = withVersion(findings, text);
  return 'problem' in read ? { ...alone, text } : read;
}

function withVersion(findings: Findings, configuration: string): Read | Problem {
  const text = [configuration, versionComment(findings)].filter((part) => part !== '').join('\n');
  const read = readConfiguration(findings.system, text);
  return 'problem' in read ? read : { ...read, text };
}
