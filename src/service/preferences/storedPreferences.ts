import { LabError, messageOf } from '../../shared/basics/errors';
import { asClause } from '../../shared/basics/format';
import { SerialQueue } from '../../shared/basics/serialQueue';
import type { LabApi } from '../../shared/contract/calls';
import {
  mergedLessons,
  type Preferences,
  type Remembered,
  type SavedPreset,
} from '../../shared/contract/preferences';
import type { PreferenceStorage } from './settingsFile';

/** Reads and saves the user's preferences. Each change rereads the storage, to keep changes by other lab processes. */
export class StoredPreferences {
  private readonly queue = new SerialQueue();
  private failing = false;

  readonly calls: Pick<LabApi, 'preferences' | 'remember' | 'savePreset' | 'deletePreset'> = {
    preferences: () => this.read(),
    remember: (sections) => this.remember(sections),
    savePreset: (preset) =>
      this.changePresets((presets) => {
        if (presets.some(({ name }) => name === preset.name)) {
          throw new LabError(
            'bad-argument',
            `A preset named “${preset.name}” already exists: choose another name.`,
          );
        }
        return [...presets, preset];
      }),
    deletePreset: (name) => this.changePresets((presets) => presets.filter((one) => one.name !== name)),
  };

  constructor(
    private readonly storage: PreferenceStorage,
    private readonly alert: (message: string) => void,
  ) {}

  /** Returns the stored preferences. On failure, alerts the user and returns `{}` instead of rejecting. */
  async read(): Promise<Preferences> {
    try {
      return await this.queue.run(() => this.storage.read(this.alert));
    } catch (error) {
      this.fail('Saved settings cannot be read, so defaults are used', error);
      return {};
    }
  }

  /** Saves the given preference sections, merging lesson progress. On failure, alerts the user instead of rejecting. */
  async remember({
    lessonsBefore,
    ...sections
  }: Preferences & Pick<Remembered, 'lessonsBefore'>): Promise<void> {
    try {
      const { lessons } = sections;
      await this.change((stored) =>
        lessons === undefined
          ? sections
          : { ...sections, lessons: mergedLessons(stored.lessons, lessonsBefore, lessons) },
      );
      this.failing = false;
    } catch (error) {
      this.fail('Settings are not being saved', error);
    }
  }

  async flush(): Promise<void> {
    await this.queue.drained();
  }

  private async changePresets(change: (presets: SavedPreset[]) => SavedPreset[]): Promise<SavedPreset[]> {
    return (await this.change(({ presets = [] }) => ({ presets: change(presets) }))).presets;
  }

  private change<T extends Preferences>(sectionsFor: (stored: Preferences) => T): Promise<T> {
    return this.queue.run(() => this.storage.update(sectionsFor, this.alert));
  }

  private fail(what: string, error: unknown): void {
    if (!this.failing) this.alert(`${what}: ${asClause(messageOf(error))}.`);
    this.failing = true;
  }
}
