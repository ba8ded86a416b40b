import { LabError } from '../basics/errors';
import { isRecord } from '../basics/isRecord';
import type { PageState } from './pageState';

/**
 * This file defines the transport between a window and the lab. Both variants carry birpc (`LabApi` to the lab,
 * `WindowApi` to the window) as one JSON text per message (`encodeMessage`, `decodeMessage`). In a browser it is a
 * WebSocket to `SOCKET_PATH` on the page's own origin, authorised by the page's cookie. In Electron, `window.raftLab`
 * is defined. Listen for the `message` event whose `source` is this window and whose `data` is `PORT_MESSAGE`; its
 * `ports[0]` is the channel. Then call `window.raftLab.connect()`. A second call closes the first channel and delivers
 * a new one.
 */

export const SOCKET_PATH = '/ws';

/** URL scheme of the window's page in Electron. The browser host serves it from http://127.0.0.1:PORT instead. */
export const APP_SCHEME = 'app';
const APP_HOST = 'lab';
export const APP_ORIGIN = `${APP_SCHEME}://${APP_HOST}`;

/** `data` of the message event that carries the MessagePort into the page. */
export const PORT_MESSAGE = 'raft-lab:port';

export const ipcChannel = {
  chooseFolder: 'raft-lab:choose-folder',
  connect: 'raft-lab:connect',
  port: PORT_MESSAGE,
  pageState: 'raft-lab:page-state',
  otherRunsFolders: 'raft-lab:other-runs-folders',
  switchRunsFolder: 'raft-lab:switch-runs-folder',
  menuAction: 'raft-lab:menu-action',
  opened: 'raft-lab:opened',
  saveEdits: 'raft-lab:save-edits',
  editsSaved: 'raft-lab:edits-saved',
  save: 'raft-lab:save',
  showSaved: 'raft-lab:show-saved',
} as const;

/** Actions that the application menu sends to the window, which also binds most of them to keyboard shortcuts. */
export const menuActions = [
  'pauseView',
  'crashLeader',
  'restartAll',
  'partitionLeader',
  'partition',
  'heal',
  'alignTimers',
  'spreadTimers',
  'addNode',
  'measure',
  'openTrials',
  'openSweep',
  'openScenario',
  'openLogs',
  'openTrace',
  'export',
  'undo',
  'showPrograms',
  'showManual',
  'showKeys',
  'commandPalette',
] as const;
export type MenuAction = (typeof menuActions)[number];

export interface OfferedFolder {
  readonly path: string;
  readonly owner: 'app' | 'command line';
}

/** The complete API that Electron's preload script exposes on `window`. */
export interface Bridge {
  connect(): void;
  /** Sets the function that the app awaits before it closes or reloads the page. */
  beforeLeaving(saveEdits: () => Promise<void>): void;
  reportState(state: PageState): void;
  /** Lists the runs folders that the app can switch to without asking for a path. */
  otherRunsFolders(): Promise<readonly OfferedFolder[]>;
  /** Switches to one of `otherRunsFolders`, or with null to a folder that the user chooses, and reloads the page. */
  switchRunsFolder(path: string | null): Promise<void>;
  /** Subscribes to application menu actions. Returns a function that unsubscribes. */
  onMenuAction(listener: (action: MenuAction) => void): () => void;
  /** Opens the save dialog for a `FileOffer`, and has the lab write the file. `followExport` gives the outcome. */
  save(offerPath: string): void;
  /** Shows a file that the window has saved in the system's file manager. */
  showSaved(path: string): void;
  pathOf(file: File): string;
  /** Asks for a folder and gives it to the page's `webkitdirectory` input. Does nothing if the user cancels. */
  chooseFolder(): Promise<void>;
}

declare global {
  interface Window {
    readonly raftLab?: Bridge;
  }
}

/** Encodes a birpc message as JSON. An Error is reduced to its `message` and, if present, its `code` and `program`. */
export function encodeMessage(message: unknown): string {
  return JSON.stringify(message, (_key, value: unknown) =>
    value instanceof Error
      ? {
          message: value.message,
          code: value instanceof LabError ? value.code : undefined,
          program: programOf(value),
        }
      : value,
  );
}

/**
 * Decodes a birpc message from JSON, restoring its error field (`e`) as an Error.
 * @throws SyntaxError if the text is not JSON, or TypeError if the data is not a JSON object
 */
export function decodeMessage(data: unknown): unknown {
  const message: unknown = typeof data === 'string' ? JSON.parse(data) : undefined;
  if (!isRecord(message)) throw new TypeError('a message is one JSON object');
  const failure = message['e'];
  return isRecord(failure) && typeof failure['message'] === 'string'
    ? {
        ...message,
        e: Object.assign(new Error(failure['message']), {
          code: failure['code'],
          program: failure['program'],
        }),
      }
    : message;
}

/** Returns the system named by a `ProgramError`, including one received over RPC, or undefined for other errors. */
export function programOf(error: unknown): string | undefined {
  return error instanceof Error && 'program' in error && typeof error.program === 'string'
    ? error.program
    : undefined;
}

/** Whether the lab refused a call only because a measurement is running, or no cluster is. */
export function isTooEarly(error: unknown): boolean {
  return error instanceof Error && 'code' in error && (error.code === 'busy' || error.code === 'not-running');
}

/** Whether the lab dropped a prediction for something more urgent. The same call may be made again. */
export function wasCancelled(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'cancelled';
}
