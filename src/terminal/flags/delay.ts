import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { LabError, messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import {
  readDelayFile,
  type DelayFacts,
  type DelayFile,
  type DelayRole,
} from '../../shared/delays/delayFile';
import { parseDistribution, type Distribution } from '../../shared/delays/distribution';
import { unusedFaults, worstOf } from '../../shared/delays/linkFiles';
import type { DelayUse, ReadDelays } from '../../shared/sweep/namedFiles';
import { flag, type Flag } from '../commandLine/flag';
import { note } from '../io/output';
import { readFlagFile } from './flagFile';

const FROM_FILE = /^empirical:(?<path>.+)$/;
/** Matches `FILE#COLUMN`, which selects one column of a delay file. */
const WITH_COLUMN = /^(?<path>.+)#(?<column>[^#/]+)$/;

/**
 * Defines a flag for a delay distribution in its text form. `empirical:FILE` reads samples from a file, and
 * `empirical:FILE#COLUMN` from one of its columns. A note on how the file was interpreted goes to standard error.
 */
export function delay(about: string): Flag<Distribution | undefined> {
  return flag('<delay>', about, (text, name) => delayIn(text, name, 'write').delay);
}

/** Defines a flag for a one-way network delay. Round-trip times read from a file are halved. */
export function oneWayDelay(about: string): Flag<Distribution | undefined> {
  return flag('<delay>', about, (text, name) => onlyDelay(delayIn(text, name, 'latency'), name));
}

/** Returns a file's delays, and prints a note on its loss and episode, which the caller does not use. */
function onlyDelay(given: GivenDelay, name: string, lossSetting = '--loss'): Distribution {
  const unused = unusedFaults(worstOf([given]), name, `use ${lossSetting}`);
  if (unused !== null) note(unused);
  return given.delay;
}

/** Returns the reader of the files that a flag's value names, such as one for each pair of sites. */
export function filesOfFlag(name: string): ReadDelays {
  return (file, use) => onlyDelay(delayFromFile(file, use), name);
}

/** Returns the reader of the files that an experiment or sweep file names, by paths relative to its own folder. */
export function filesBeside(path: string): ReadDelays {
  return (file, use) =>
    onlyDelay(delayFromFile(isAbsolute(file) ? file : join(dirname(path), file), use), path, 'loss:');
}

export interface GivenDelay extends Pick<DelayFile, 'episode'> {
  readonly delay: Distribution;
  /** Statistics of the file that the delay was read from. Null if the delay was given inline. */
  readonly facts: DelayFacts | null;
}

/** Defines a delay flag whose value also carries the statistics of the file it was read from, if any. */
export function delayWithFacts(role: DelayRole, about: string): Flag<GivenDelay | undefined> {
  return flag('<delay>', about, (text, name) => delayIn(text, name, role));
}

function delayIn(text: string, name: string, role: DelayRole): GivenDelay {
  try {
    return { delay: parseDistribution(text), facts: null };
  } catch (error) {
    const path = FROM_FILE.exec(text)?.groups?.['path'];
    if (path !== undefined) return delayFromFile(path, role);
    throw new LabError('bad-argument', `${name}: ${messageOf(error)}`, { cause: error });
  }
}

/** Reads `FILE` or `FILE#PART`. @throws LabError `bad-file` */
export function delayFromFile(given: string, use: DelayRole | DelayUse): GivenDelay {
  const { path = given, column } = (existsSync(given) ? undefined : WITH_COLUMN.exec(given)?.groups) ?? {};
  const {
    delay: read,
    facts,
    choices,
    episode,
    hasSeveralHosts,
  } = readFlagFile(path, 'delays', (text) => {
    if (use !== 'roundTrip') return readDelayFile(text, use, column);
    const whole = readDelayFile(text, 'latency', column, true);
    return { ...whole, readAs: `${whole.readAs}; used as round trips` };
  });
  const fastest = choices?.at(-1);
  const how = hasSeveralHosts
    ? 'To give each pair of sites its own host in --places, or to use another, add its name'
    : 'To use another job, add its number';
  if (fastest) note(plainLine(`${how}: empirical:${path}#${fastest.value}`));
  return { delay: read, facts, episode };
}
