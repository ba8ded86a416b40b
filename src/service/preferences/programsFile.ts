import { mkdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import * as z from 'zod';
import { readStoredText } from '../../lab/basics/inputFile';
import { editFile } from '../../lab/runs/editFile';
import { formatJson, parseJson } from '../../lab/runs/jsonFile';
import { writeOutput } from '../../lab/runs/outputFile';
import { LabError } from '../../shared/basics/errors';
import { measuredSystemSchema } from '../../shared/cluster/wantedCluster';
import { userDataFolder } from './userDataFolder';

const FORMAT = 1;
const fileSchema = z.object({
  format: z.literal(FORMAT),
  programs: z.partialRecord(measuredSystemSchema, z.string().min(1).optional()),
});

/** Absolute path of the user's chosen program for each Raft system. */
export type Programs = z.infer<typeof fileSchema>['programs'];

export interface ProgramStorage {
  /** Reads the chosen program paths. @throws LabError `bad-file` if the file is damaged */
  read(): Promise<Programs>;
  /** Saves the program paths in `change`, leaving those of other systems unchanged. */
  update(change: Programs): Promise<void>;
}

/**
 * Returns the path of `programs.json` in the user's configuration folder. It is kept out of runs folders, which get
 * shared: opening one must never execute a program that it names.
 */
export function programsPath(platform = process.platform, env = process.env, home = homedir()): string {
  const given = env['XDG_CONFIG_HOME'] ?? '';
  return join(given === '' ? userDataFolder(platform, env, home) : join(given, 'raft-lab'), 'programs.json');
}

export function programsFile(path = programsPath()): ProgramStorage {
  async function read(): Promise<Programs> {
    const text = await readStoredText(path);
    if (text === null) return {};
    const file = parseJson(text, fileSchema);
    if (file === null) throw new LabError('bad-file', `${path} is damaged: repair or delete it.`);
    return file.programs;
  }
  return {
    read,
    async update(change) {
      await mkdir(dirname(path), { recursive: true });
      await editFile(path, async () => {
        await writeOutput(path, formatJson({ format: FORMAT, programs: { ...(await read()), ...change } }));
      });
    },
  };
}
