import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { readStoredStart, readStoredText } from '../../lab/basics/inputFile';
import { editFile } from '../../lab/runs/editFile';
import { formatJson, parseJson } from '../../lab/runs/jsonFile';
import { renameFile, writeWhole } from '../../lab/runs/wholeFile';
import { inSeries } from '../../shared/basics/format';
import { preferencesSchema, type Preferences } from '../../shared/contract/preferences';
import { migratedPreferences, storedPreferencesSchema } from '../../shared/migrations/settings';

export interface PreferenceStorage {
  /** Reads the stored preferences. @param onDamage called with a message for the user if damaged sections were reset */
  read(onDamage: (message: string) => void): Promise<Preferences>;
  /** Replaces the sections that `change` returns, with no other lab's change between reading and writing. */
  update<T extends Preferences>(
    change: (stored: Preferences) => T,
    onDamage: (message: string) => void,
  ): Promise<T>;
}

const FORMAT = 1;
const fileSchema = z.looseObject({ format: z.literal(FORMAT) });
/** File mode of the settings file, because a configuration pasted into the advisor may contain secrets. */
const OWNER_ONLY = 0o600;
const RECOGNISED_BYTES = 1 << 16;

/** Stores preferences in `settings.json` in a folder. A damaged file is moved aside and its valid sections are kept. */
export function settingsFile(folder: string): PreferenceStorage {
  const path = pathIn(folder);
  const write = ({ target, ...preferences }: Preferences) =>
    writeWhole(path, formatJson({ format: FORMAT, ...preferences, target: target ?? undefined }), OWNER_ONLY);

  async function read(onDamage: (message: string) => void): Promise<Preferences> {
    const text = await readStoredText(path);
    if (text === null) return {};
    const file = parseJson(text, fileSchema);
    const parsed = storedPreferencesSchema.loose().safeParse(file);
    if (parsed.success) return migratedPreferences(parsed.data);

    const invalid = [...new Set(parsed.error.issues.map(({ path }) => String(path[0])))];
    const valid = Object.entries(file ?? {}).filter(([section]) => !invalid.includes(section));
    const kept = migratedPreferences(storedPreferencesSchema.parse(Object.fromEntries(valid)));
    const aside = await moveDamagedAside(path);
    const reset = file === null ? 'all settings' : inSeries(invalid);
    onDamage(`The settings file is damaged and was moved to ${aside}. Defaults are used for ${reset}.`);
    await write(kept);
    return kept;
  }

  return {
    read,
    update: (change, onDamage) =>
      editFile(path, async () => {
        const stored = await read(onDamage);
        const sections = change(stored);
        await write({ ...stored, ...sections });
        return sections;
      }),
  };
}

/** Returns the path of the settings, which get another name if another program has a settings.json in the folder. */
function pathIn(folder: string): string {
  const [usual, other] = [join(folder, 'settings.json'), join(folder, 'raft-lab-settings.json')];
  return existsSync(other) || isForeign(usual) ? other : usual;
}

/** Whether a file has JSON keys, but lacks the lab's numbered `format` and begins with none of its sections. */
function isForeign(path: string): boolean {
  try {
    const text = readStoredStart(path, RECOGNISED_BYTES)?.text ?? '';
    const firstKey = /"([^"]+)"\s*:\s*\S/.exec(text)?.[1];
    return (
      firstKey !== undefined && !(firstKey in preferencesSchema.shape) && !/"format"\s*:\s*\d/.test(text)
    );
  } catch {
    // Reading the settings reports the error.
    return false;
  }
}

/** Renames a damaged JSON file, so that the next write does not destroy what it holds. Returns the new path. */
export async function moveDamagedAside(path: string): Promise<string> {
  const aside = path.replace(/\.json$/, `.damaged-${new Date().toISOString().replace(/[:.]/g, '-')}.json`);
  await renameFile(path, aside);
  return aside;
}
