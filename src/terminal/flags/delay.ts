import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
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
  return flag('<delay>', about, (text, name) => latencyIn(text, name).delay);
}

/** Like `oneWayDelay`, but the value also carries what else its file shows. */
export function oneWayDelayWithFacts(about: string): Flag<GivenDelay | undefined> {
  return flag('<delay>', about, latencyIn);
}

function latencyIn(text: string, name: string): GivenDelay {
  const given = delayIn(text, name, 'latency');
  noteLoss(given, name, '--loss');
  return given;
}

function noteLoss({ facts }: GivenDelay, name: string, setting: string): void {
  const loss = facts?.loss ?? 0;
  if (loss > 0)
    note(`${name} reads only the delays from this file. To apply its loss, use ${setting} ${percent(loss)}.`);
}

/** Returns the reader of the files that a flag's value names, such as one for each pair of sites. */
export function filesOfFlag(name: string): ReadDelays {
  return (file, use) => {
    const given = delayFromFile(file, use);
    noteLoss(given, name, '--loss');
    return given.delay;
  };
}

/** Returns the reader of the files that an experiment or sweep file names, by paths relative to its own folder. */
export function filesBeside(path: string): ReadDelays {
  return (file, use) => {
    const given = delayFromFile(isAbsolute(file) ? file : join(dirname(path), file), use);
    noteLoss(given, path, 'loss:');
    return given.delay;
  };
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

function delayFromFile(given: string, use: DelayRole | DelayUse): GivenDelay {
  const { path = given, column } = (existsSync(given) ? undefined : WITH_COLUMN.exec(given)?.groups) ?? {};
  const {
    delay: read,
    facts,
    choices,
    episode,
  } = readFlagFile(path, 'delays', (text) => {
    if (use !== 'roundTrip') return readDelayFile(text, use, column);
    const whole = readDelayFile(text, 'latency', column, true);
    return { ...whole, readAs: `${whole.readAs}; used as round trips` };
  });
  const fastest = choices?.at(-1);
  if (fastest) note(plainLine(`To use another job, add its number: empirical:${path}#${fastest.value}`));
  return { delay: read, facts, episode };
}
