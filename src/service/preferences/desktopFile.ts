import { isAbsolute, join } from 'node:path';
import { z } from 'zod';
import { readStoredText } from '../../lab/basics/inputFile';
import { formatJson, parseJson } from '../../lab/runs/jsonFile';
import { writeWhole } from '../../lab/runs/wholeFile';
import { messageOf } from '../../shared/basics/errors';
import { SerialQueue } from '../../shared/basics/serialQueue';
import { moveDamagedAside } from './settingsFile';
import { ownRunsFolder } from './userDataFolder';

const FORMAT = 1;
const FILE_NAME = 'desktop.json';

/** Chromium's zoom levels from 48% to 299%. Each whole level is a factor of 1.2. */
export const ZOOM_LEVELS = { min: -4, max: 6 } as const;

const folder = z.string().refine(isAbsolute);
const stateSchema = z
  .object({
    /** The window's place while it is neither maximised nor in full screen. */
    bounds: z.object({ x: z.int(), y: z.int(), width: z.int().positive(), height: z.int().positive() }),
    isMaximized: z.boolean(),
    zoomLevel: z.number().min(ZOOM_LEVELS.min).max(ZOOM_LEVELS.max),
    /** Absent while the app uses its own runs folder. */
    runsFolder: folder,
    saveFolder: folder,
  })
  .partial();
const fileSchema = stateSchema.extend({ format: z.literal(FORMAT) }).loose();

export type DesktopState = z.infer<typeof stateSchema>;

/** Returns the runs folder that the desktop app last switched to, if any, and its own. Changes no file. */
export async function desktopRunsFolders(userData: string): Promise<string[]> {
  const chosen = (await read(join(userData, FILE_NAME)).catch(() => null))?.runsFolder;
  return [...(chosen === undefined ? [] : [chosen]), ownRunsFolder(userData)];
}

/** Resolves to null if the file is damaged. */
async function read(path: string): Promise<DesktopState | null> {
  const text = await readStoredText(path);
  return text === null ? {} : parseJson(text, fileSchema);
}

/** Stores the window's place and the chosen folders. The file needs no lock, because one app runs per profile. */
export class DesktopFile {
  readonly #path: string;
  #state: DesktopState = {};
  #written = this.#state;
  readonly #writes = new SerialQueue();
  #isFailing = false;

  /** @param onProblem called with a message for the user, in place of any rejection */
  constructor(
    userData: string,
    private readonly onProblem: (message: string) => void,
  ) {
    this.#path = join(userData, FILE_NAME);
  }

  get state(): DesktopState {
    return this.#state;
  }

  async load(): Promise<void> {
    const consequence = 'The window and the runs folder have their defaults.';
    try {
      const stored = await read(this.#path);
      if (stored !== null) this.#state = stored;
      else
        this.onProblem(
          `${FILE_NAME} is damaged and was moved to ${await moveDamagedAside(this.#path)}. ${consequence}`,
        );
    } catch (error) {
      this.onProblem(`${messageOf(error)} ${consequence}`);
    }
  }

  /** Saves a change in the background. Changes that arrive during a write share the next one. */
  update(change: DesktopState): void {
    this.#state = { ...this.#state, ...change };
    void this.#writes.run(() => this.#write());
  }

  flush(): Promise<void> {
    return this.#writes.drained();
  }

  async #write(): Promise<void> {
    if (this.#written === this.#state) return;
    this.#written = this.#state;
    try {
      await writeWhole(this.#path, formatJson({ format: FORMAT, ...this.#state }));
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing) this.onProblem(messageOf(error));
      this.#isFailing = true;
    }
  }
}
