import { existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';

/** What systemProbe.cjs records: message boxes, paths from the save dialog, opened addresses and paths, and so on. */
export type CallKind = 'dialog' | 'save' | 'browser' | 'shown' | 'sleep' | 'taskbar';

/** Changes the text of a file. Null removes the file. */
export type Change = ((text: string) => string) | null;

const ENTRY_START = /^\d{4}-\S+Z /m;
const PROGRESS = /^(?:Raft Lab \S+ is starting on |Step: |The self-test passed\.)/;

/** Every entry of an app's log that is not known to be progress. */
export function errorsIn(log: string): string[] {
  return log
    .split(ENTRY_START)
    .slice(1)
    .filter((entry) => !PROGRESS.test(entry));
}

/** A temporary folder for everything that an app under test writes. */
export class AppFolder {
  readonly path = mkdtempSync(join(tmpdir(), 'raft-lab-app-'));
  readonly profile = join(this.path, 'user data');
  readonly runs = join(this.profile, 'runs');
  /** For RAFT_LAB_LAUNCH_FILE. */
  readonly launchFile = join(this.path, 'stages.jsonl');

  constructor() {
    mkdirSync(this.runs, { recursive: true });
  }

  /** A folder that is removed when the current test ends. */
  static forTest(): AppFolder {
    const folder = new AppFolder();
    onTestFinished(() => folder.remove());
    return folder;
  }

  /** The errors in the app's log, which include those of the page and of the nodes. */
  errors(): string[] {
    return errorsIn(textOf(join(this.profile, 'raft-lab.log')));
  }

  calls(kind: CallKind): string[] {
    return jsonLines(join(this.path, `${kind}.jsonl`));
  }

  stages(): string[] {
    return jsonLines(this.launchFile).map(({ stage }) => stage);
  }

  /** Returns the root of a copy of the built app, in which one file of `out` is changed. */
  async buildWith(file: string, change: Change): Promise<string> {
    const root = join(this.path, 'app');
    const filter = (path: string) => !/\.(map|cache)$/.test(path);
    for (const name of ['out', 'scenarios', 'package.json'])
      await cp(join(ROOT, name), join(root, name), { recursive: true, filter });
    const path = join(root, 'out', file);
    await (change === null ? rm(path) : writeFile(path, change(await readFile(path, 'utf8'))));
    return root;
  }

  remove(): Promise<void> {
    return rm(this.path, { recursive: true, force: true, maxRetries: 10 });
  }
}

function textOf(path: string): string {
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
}

function jsonLines(path: string) {
  return textOf(path)
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));
}
