import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { notesOf } from './lib/changelog.mjs';
import { git } from './lib/commit.mjs';
import { npm } from './lib/install.mjs';
import { main, ROOT, say, SetupError } from './lib/project.mjs';
import { run } from './lib/run.mjs';
import { setUp } from './lib/setup.mjs';

const USAGE = `npm run release    builds the package, its notes and checksums in dist/release, and records the
                   version's set for \`npm run compatibility\` in test/fixtures/released`;

/** What an installed package must be able to do, and a word that it says then. */
const TRIALS = /** @type {const} */ ([
  [['--version'], 'built from'],
  [['measure', '--engine', 'simulation', '--trials', '50', '--json'], '"trials": 50'],
  [['measure', '--nodes', '3', '--durability', 'memory', '--trials', '2', '--json'], '"trials": 2'],
]);

/** Makes a release of the version that is checked out. `npm version` comes before, and publishing after. */
await main(async () => {
  const [word] = process.argv.slice(2);
  if (word === '--help') return void process.stdout.write(`${USAGE}\n`);
  if (word !== undefined) throw new SetupError(`Unknown argument ${word}.\n${USAGE}`, 2);
  const { version } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'));
  const notes = notesOf(await readFile(join(ROOT, 'CHANGELOG.md'), 'utf8'), version);
  if (notes === null) {
    throw new SetupError(
      `CHANGELOG.md has no entry for ${version}: \`npm version patch\` writes its heading.`,
    );
  }
  const changes = git('status', '--porcelain');
  if (changes !== null && changes !== '') {
    throw new SetupError(
      `A release is built from committed files, but these changes are uncommitted:\n${changes}`,
    );
  }
  // The build says which commit it was made from.
  await rm(join(ROOT, 'out'), { recursive: true, force: true });
  await setUp();
  const folder = join(ROOT, 'dist/release');
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  await tell(npm(['pack', '--pack-destination', folder]), 'npm pack');
  const file = `raft-lab-${version}.tgz`;
  await tryOut(join(folder, file));
  await writeFile(join(folder, 'NOTES.md'), `${notes}\n`);
  await writeChecksums(folder);
  say(`${folder} has ${(await readdir(folder)).join(', ')}.`);
  await recordOnce(version);
});

/** Records the set that later builds are checked against, unless the version has one. @param {string} version */
async function recordOnce(version) {
  // These modules import packages, which only `setUp` guarantees.
  const { recordSet } = await import('./compatibility/recordSet.mjs');
  const { nextFolder, releasedSets } = await import('./compatibility/sets.mjs');
  const recorded = releasedSets().find((set) => set.version === version);
  if (recorded !== undefined) return say(`Version ${version} is recorded already, in ${recorded.folder}.`);
  const folder = nextFolder();
  await recordSet(folder);
  say(`Recorded version ${version} in ${folder}. Commit that folder.`);
}

/** Installs the package where nothing else is, and runs it. @param {string} file */
async function tryOut(file) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-release-'));
  try {
    await writeFile(join(folder, 'package.json'), '{ "private": true }\n');
    await tell(npm(['install', '--offline', file], { cwd: folder }), 'npm install');
    const lab = join(folder, 'node_modules/raft-lab/scripts/lab.mjs');
    for (const [words, expected] of TRIALS) {
      let said = '';
      const onOutput = (/** @type {string} */ text) => (said += text);
      const code = await run(process.execPath, [lab, ...words], { cwd: folder, onOutput });
      if (code !== 0 || !said.includes(expected)) {
        throw new SetupError(`${said}\nThe installed package failed at: raft-lab ${words.join(' ')}`);
      }
      say(`installed and run: raft-lab ${words.join(' ')}`);
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** For `sha256sum --check`. @param {string} folder */
async function writeChecksums(folder) {
  const lines = [];
  for (const name of await readdir(folder)) {
    const sum = createHash('sha256').update(await readFile(join(folder, name)));
    lines.push(`${sum.digest('hex')}  ${name}\n`);
  }
  await writeFile(join(folder, 'SHA256SUMS'), lines.join(''));
}

/** @param {Promise<number>} code @param {string} what */
async function tell(code, what) {
  const ended = await code;
  if (ended !== 0) throw new SetupError(`${what} failed (exit code ${ended}); its output is above.`);
}
