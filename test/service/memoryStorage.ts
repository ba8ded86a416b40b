import type { PreferenceStorage } from '../../src/service/preferences/settingsFile';
import { preferencesSchema, type Preferences } from '../../src/shared/contract/preferences';

/** Preferences that pass through JSON and their schema, as those in a file do. */
export function memoryStorage(initial: Preferences = {}): PreferenceStorage {
  let text = JSON.stringify(initial);
  return {
    read: () => Promise.resolve(preferencesSchema.parse(JSON.parse(text))),
    update: async (change) => {
      await Promise.resolve();
      const stored = preferencesSchema.parse(JSON.parse(text));
      const sections = change(stored);
      text = JSON.stringify({ ...stored, ...sections });
      return sections;
    },
  };
}
