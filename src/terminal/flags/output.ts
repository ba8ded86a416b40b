import { LabError } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import { parseLimit, type Limit } from './limit';
import { resolve } from 'node:path';
import { defaultRunsFolder } from '../../service/folders';
import { onOff, text, describeDefault, type Flag } from '../commandLine/flag';

/** Flags that many commands share: what is printed, and where runs are. */

/** As `defaultRunsFolder` has it. */
const RUNS_FOLDER = 'RAFT_LAB_RUNS, else runs';

export const json: Flag<boolean> = onOff('Print only the result, as JSON');

export const binary: Flag<string | undefined> = describeDefault(
  'the first match on the PATH',
  text('<file>', 'Executable of the measured system (--system)'),
);

/** Where a result gets its folder. */
export const out = (usual = RUNS_FOLDER): Flag<string | undefined> =>
  describeDefault(usual, text('<dir>', 'Parent folder; the result is saved in a new subfolder'));

export const runs: Flag<string | undefined> = describeDefault(RUNS_FOLDER, text('<dir>', 'Runs folder'));

/** The folder that `--runs` names. */
export function runsFolderOf(flags: { readonly runs: string | undefined }): string {
  return resolve(flags.runs ?? defaultRunsFolder());
}

/** Exit code 1 where one of them is broken: a check in a build. */
export const failIf: Flag<readonly Limit[]> = {
  placeholder: '<limit>',
  about:
    'Exit 1 if this threshold is exceeded, such as "downtime p99 > 2000", "clients p90 > 1.5s" or "split votes > 10%"; may be repeated',
  absent: [],
  read: (given) => given.map(parseLimit),
};

/** @throws LabError `bad-argument` for `--binary` where the built-in nodes run */
export function requireSystemFor(program: string | undefined, { system }: Pick<Experiment, 'system'>): void {
  if (program !== undefined && system === undefined)
    throw new LabError(
      'bad-argument',
      '--binary applies only to another system: add --system, or remove --binary.',
    );
}
