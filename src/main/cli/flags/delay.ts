import { existsSync, readFileSync } from 'node:fs';
import { unreadable } from '../../../lab/basics/unreadable';
import { decodeText } from '../../../shared/basics/decodeText';
import { LabError, messageOf } from '../../../shared/basics/errors';
import { readDelayFile, type DelayFacts, type DelayRole } from '../../../shared/delays/delayFile';
import { parseDistribution, type Distribution } from '../../../shared/delays/distribution';
import { flag, type Flag } from '../commandLine/flag';
import { note } from '../terminal/output';

const FROM_FILE = /^empirical:(?<path>.+)$/;
/** `FILE#COLUMN` */
const WITH_COLUMN = /^(?<path>.+)#(?<column>[^#/]+)$/;

/**
 * A delay in its short form. `empirical:FILE` takes the delays in a file, and `empirical:FILE#COLUMN` those of one
 * column. How the file was understood goes to standard error.
 */
export function delay(about: string): Flag<Distribution | undefined> {
  return flag('<delay>', about, (text, name) => delayIn(text, name, 'write').delay);
}

/** The same for a message's way between servers: the round trips in a file are halved. */
export function oneWayDelay(about: string): Flag<Distribution | undefined> {
  return flag('<delay>', about, (text, name) => delayIn(text, name, 'latency').delay);
}

export interface GivenDelay {
  readonly delay: Distribution;
  /** Null where the delay was typed. */
  readonly facts: DelayFacts | null;
}

/** A delay together with what its file says about it. */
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
  const text = textOf(path);
  try {
    const { delay: read, readAs, facts } = readDelayFile(text, role, column);
    note(`${path}: ${readAs}.`);
    return { delay: read, facts };
  } catch (error) {
    throw new LabError('bad-file', `${path}: ${messageOf(error)}`, { cause: error });
  }
}

function textOf(path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (error) {
    throw unreadable(path, error);
  }
}
