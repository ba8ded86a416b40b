import { existsSync } from 'node:fs';
import { LabError, messageOf } from '../../shared/basics/errors';
import { percent } from '../../shared/basics/format';
import { plainLine } from '../../shared/basics/plainLine';
import {
  readDelayFile,
  type DelayFacts,
  type DelayFile,
  type DelayRole,
} from '../../shared/delays/delayFile';
import { parseDistribution, type Distribution } from '../../shared/delays/distribution';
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
  return flag('<delay>', about, (text, name) => latencyIn(text, name).delay);
}

/** Like `oneWayDelay`, but the value also carries what else its file shows. */
export function oneWayDelayWithFacts(about: string): Flag<GivenDelay | undefined> {
  return flag('<delay>', about, latencyIn);
}

function latencyIn(text: string, name: string): GivenDelay {
  const given = delayIn(text, name, 'latency');
  const loss = given.facts?.loss ?? 0;
  if (loss > 0)
    note(`${name} reads only the delays from this file. To apply its loss, use --loss ${percent(loss)}.`);
  return given;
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

function delayFromFile(given: string, role: DelayRole): GivenDelay {
  const { path = given, column } = (existsSync(given) ? undefined : WITH_COLUMN.exec(given)?.groups) ?? {};
  const {
    delay: read,
    facts,
    choices,
    episode,
  } = readFlagFile(path, 'delays', (text) => readDelayFile(text, role, column));
  const fastest = choices?.at(-1);
  if (fastest) note(plainLine(`To use another job, add its number: empirical:${path}#${fastest.value}`));
  return { delay: read, facts, episode };
}
