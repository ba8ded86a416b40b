import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { closeChangelog } from './lib/changelog.mjs';
import { git } from './lib/commit.mjs';
import { main, messageOf, ROOT, SetupError } from './lib/project.mjs';

/** `npm version` runs this between its new number and its commit: the changelog's open part becomes that release's. */
await main(async () => {
  const path = join(ROOT, 'CHANGELOG.md');
  const { version } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'));
  try {
    const day = new Date().toISOString().slice(0, 10);
    await writeFile(path, closeChangelog(await readFile(path, 'utf8'), version, day));
  } catch (error) {
    throw new SetupError(messageOf(error));
  }
  git('add', 'CHANGELOG.md');
});
