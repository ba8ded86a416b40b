import { inSeries } from '../../shared/basics/format';
import { DEFAULT_CONDITIONS } from '../../shared/experiment/conditions';
import { flagOf, SETTING_IDS, SETTINGS } from '../../shared/settings/settings';
import type { Flags } from '../../terminal/commandLine/flag';
import { findFlag, typedName } from '../../terminal/commandLine/words';
import { COMMANDS } from './commands';

/** Flags that ask the same question in different commands: the refused flag, and what to write instead. */
const EQUIVALENTS: readonly (readonly [refused: string, instead: string])[] = [
  ['--for', '--system NAME'],
  ['--system', '--for NAME'],
  ['--outage', '--stall MS'],
  ['--goal-p99', '--fail-if "downtime p99 > MS"'],
  ['--max-split', '--target RATE'],
  ['--target', '--max-split RATE'],
  ['--fail-if', '--goal-p99 MS or --max-split RATE'],
  ['--round-trip', '--latency MS, with half the round trip'],
  ['--node-timeouts', '--node-timeout NODE=MIN-MAX'],
  ['--write-rate', '--load N'],
  ['--election-timeout-min', '--election-timeout MIN-MAX'],
  ['--election-timeout-max', '--election-timeout MIN-MAX'],
  ['--timeout-width', '--election-timeout MIN-MAX'],
];

/**
 * Returns sentences on how to ask what an unknown flag asks: with another flag of the same command, with another
 * command, or in an experiment file. Empty if the flag means nothing anywhere.
 *
 * @param flags the flags of `command`, which refused the flag `name`
 */
export async function flagElsewhere(command: string, flags: Flags, name: string): Promise<string[]> {
  const setting = SETTING_IDS.find((id) => `--${flagOf(id)}` === name || isKeyOf(SETTINGS[id].path, name));
  const instead = [
    ...EQUIVALENTS.filter(([refused]) => refused === name).map(([, words]) => words),
    ...(setting === undefined ? [] : [typedName(setting)]),
  ].find((words) => findFlag(flags, words.split(' ', 1)[0] ?? '') !== null);
  const others = await commandsWith(name);
  const path =
    setting === undefined
      ? Object.keys(DEFAULT_CONDITIONS)
          .map((key) => `conditions.${key}`)
          .find((each) => isKeyOf(each, name))
      : SETTINGS[setting].path;
  const needsFile = path !== undefined && instead === undefined && (others.length === 0 || command === 'run');
  const vary =
    setting === undefined || command === 'run' ? '' : `, or use sweep --vary ${flagOf(setting)}=VALUES`;
  return [
    instead === undefined ? null : `Use ${instead}.`,
    needsFile ? `Set ${path} in an experiment file (raft-lab run FILE)${vary}.` : null,
    others.length === 0 ? null : `${name} is a flag of ${inSeries(others)}.`,
  ].filter((sentence) => sentence !== null);
}

/** Whether a flag spells the last key of a path, as `--slow-disks` does for `conditions.slowDisks`. */
function isKeyOf(path: string, name: string): boolean {
  return typedName(path.split('.').at(-1) ?? '') === name;
}

async function commandsWith(name: string): Promise<string[]> {
  const found = await Promise.all(
    Object.entries(COMMANDS).map(async ([command, { load }]) =>
      findFlag((await load()).flags, name) === null ? [] : [command],
    ),
  );
  return found.flat();
}
