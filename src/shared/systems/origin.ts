import { inSeries } from '../basics/format';
import type { KeysInText } from './keysInText';
import { wordsOf } from './misspelling';
import { EXPRESSION } from './valueInText';

/** Matches directives that load settings from another file or source. */
const INCLUDE = /\b(?:config-(?:file|dir)|ETCD_CONFIG_FILE|EnvironmentFile|env_file|envFrom|valueFrom)\b/;
/** Matches a server's status output: `vault status`, `consul info`, `cluster/status`, `--version`, `SHOW CONFIG`. */
const REPORT = /^(?:Sealed {2,}\w|raft:\n\t|Server ID: |Git SHA: |[| \t"]*(?:tikv|pd)[| \t",]+[\w.-]+:\d+)/m;

/** Returns sentences that list which requested settings the text sets, and which take the defaults of `system`. */
export function originOf(given: KeysInText, system: string): string[] {
  if (given.text.trim() === '')
    return [`No configuration was given, so the defaults of ${system} are assumed.`];
  const read = [...given.read].filter((key) => !given.fallbacks.has(key));
  const defaulted = [...given.defaulted];
  const source = given.isLog ? 'the log (last values)' : 'the configuration';
  const sentences = read.length > 0 ? [`Read from ${source}: ${read.join(', ')}.`] : [];
  for (const [key, variable] of given.fallbacks) {
    sentences.push(
      `${key} is assumed to have its fallback, because the text does not set ${variableInWords(variable)}. If your servers do, enter their value.`,
    );
  }
  if (defaulted.length === 0) return sentences;
  const absent = REPORT.test(given.text) ? 'Not shown in this output, and may be set elsewhere' : 'Not set';
  sentences.push(`${absent}, so the defaults of ${system} are assumed: ${defaulted.join(', ')}.`);
  for (const key of defaulted) {
    const similar = similarTo(key, given.applying);
    if (similar !== undefined)
      sentences.push(`"${similar}" was not read. If it sets ${key}, write ${key}=VALUE.`);
  }
  const include = INCLUDE.exec(given.applying)?.[0];
  if (include !== undefined) sentences.push(`Settings loaded through ${include} were not read.`);
  return sentences;
}

/** Names the keys that only resemble the options, being misspelt or having a role's prefix. Null if none does. */
export function unknownNames(given: KeysInText, system: string): string | null {
  const found = [...given.defaulted].flatMap((key) =>
    given
      .assignmentsOf(key, true)
      .filter(({ words }) => new RegExp(`^(?=\\w*_)\\w*${wordsOf(key)}`, 'i').test(words))
      .concat(given.misspellingsOf(key))
      .slice(-1)
      .map(({ words }) => ({ words, instead: key + words.slice(words.indexOf('=')) })),
  );
  if (found.length === 0) return null;
  const [were, them] = found.length > 1 ? ['were', 'these values'] : ['was', 'this value'];
  return `${inSeries(found.map(({ words }) => words))} ${were} not read, because ${system} has no such option. If your servers have ${them}, enter: ${found.map(({ instead }) => instead).join(' ')}`;
}

export function variableInWords(name: string): string {
  return name === EXPRESSION ? 'the template’s variable' : name;
}

/** Finds a mention of the key in another spelling or an unsupported syntax, or returns undefined. */
function similarTo(key: string, text: string): string | undefined {
  return new RegExp(String.raw`(?<![\w.-])[\w.-]{0,60}${wordsOf(key)}[\w-]{0,20}`, 'i').exec(text)?.[0];
}
