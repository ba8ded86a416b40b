import type { PreferenceStorage } from '../../src/service/preferences/settingsFile';
import { preferencesSchema, type Preferences } from '../../src/shared/contract/preferences';

/** Preferences that pass through JSON and their schema, as those in a file do. */
export function memoryStorage(initial: Preferences = {}): PreferenceStorage {
  let text = JSON.stringify(initial);
  return {
    read: () => Promise.resolve(preferencesSchema.parse(JSON.parse(text))),
    write: (preferences) => {
      text = JSON.stringify(preferences);
      return Promise.resolve();
    },
  };
}
