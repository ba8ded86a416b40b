import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { findElectron } from './lib/electron.mjs';
import { findOrFetchElectron } from './lib/electronDownload.mjs';
import { ensureInstalled } from './lib/install.mjs';
import { PACKAGING, withoutEmptySigningVariables } from './lib/packaging.mjs';
import { main, ROOT, say, SetupError } from './lib/project.mjs';
import { run, TO_STDERR } from './lib/run.mjs';
import { setUp } from './lib/setup.mjs';
import { makeStandIn } from './lib/standInElectron.mjs';

const USAGE = `npm run package             an installer for this system, in dist/desktop: .deb and AppImage, .dmg or .exe
npm run package -- --check  only puts the app together, without an installer, in dist/check`;

/** Makes installers with electron-builder, which packaging/ has for itself. */
await main(async () => {
  const { check, help } = readArguments();
  if (help) return void process.stdout.write(`${USAGE}\n`);
  await setUp();
  const lacksElectron = check && (await findElectron(ROOT)) === null;
  if (lacksElectron) say('Electron is not on this machine, so the app gets a placeholder and cannot be run.');
  const electron = lacksElectron ? await makeStandIn(join(ROOT, 'dist/stand-in')) : await electronHere();
  await ensureInstalled(PACKAGING);
  const target = lacksElectron ? ['--linux', 'dir', '--x64'] : ['--dir'];
  const words = check ? [...target, '-c.directories.output=dist/check'] : [];
  const code = await run(
    process.execPath,
    [
      join(PACKAGING, 'node_modules/electron-builder/cli.js'),
      '--config=packaging/electron-builder.yml',
      '--publish=never',
      `-c.electronDist=${electron}`,
      ...words,
    ],
    { stdio: [...TO_STDERR], env: withoutEmptySigningVariables(process.env) },
  );
  if (code !== 0) throw new SetupError(`electron-builder failed (exit code ${code}); its output is above.`);
  say(`Made: ${join(ROOT, check ? 'dist/check' : 'dist/desktop')}`);
});

function readArguments() {
  try {
    const options = /** @type {const} */ ({
      check: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    });
    return parseArgs({ options }).values;
  } catch {
    throw new SetupError(`npm run package accepts only --check, after \`--\`.\n${USAGE}`, 2);
  }
}

/** The folder that has Electron's binary for this system. */
async function electronHere() {
  const fetched = await findOrFetchElectron(ROOT);
  if (fetched.path === null) {
    throw new SetupError(
      `Electron's binary ${fetched.why}, so no installer can be built. \`npm run package -- --check\` does everything else.`,
    );
  }
  const dist = join(ROOT, 'node_modules/electron/dist');
  return existsSync(dist) ? dist : dirname(fetched.path);
}
