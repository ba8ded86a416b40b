import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { findElectron } from './lib/electron.mjs';
import { findOrFetchElectron } from './lib/electronDownload.mjs';
import { ensureInstalled } from './lib/install.mjs';
import { makeLinuxArchive } from './lib/linuxArchive.mjs';
import { readPackageArguments, USAGE } from './lib/packageArguments.mjs';
import { electronDistOf, PACKAGING, withoutEmptySigningVariables } from './lib/packaging.mjs';
import { main, ROOT, say, SetupError } from './lib/project.mjs';
import { run, TO_STDERR } from './lib/run.mjs';
import { setUp } from './lib/setup.mjs';
import { makeStandIn } from './lib/standInElectron.mjs';

/** Makes installers with electron-builder, which packaging/ has for itself. */
await main(async () => {
  const { check, help, targetFlags, wantsArchive } = readPackageArguments(
    process.argv.slice(2),
    process.platform,
  );
  if (help) return void process.stdout.write(`${USAGE}\n`);
  await setUp();
  const lacksElectron = check && (await findElectron(ROOT)) === null;
  if (lacksElectron) say('Electron is not on this machine, so the app gets a placeholder and cannot be run.');
  const electron = lacksElectron ? await makeStandIn(join(ROOT, 'dist/stand-in')) : await electronHere();
  await ensureInstalled(PACKAGING);
  const target = lacksElectron ? ['--linux', 'dir', '--x64'] : ['--dir'];
  const words = check ? [...target, '-c.directories.output=dist/check'] : targetFlags;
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
  const output = join(ROOT, check ? 'dist/check' : 'dist/desktop');
  if (wantsArchive) say(`Archived the app in ${await makeLinuxArchive(output)}`);
  say(`Made: ${output}`);
});

/** The folder of Electron's distribution for this system. */
async function electronHere() {
  const fetched = await findOrFetchElectron(ROOT);
  if (fetched.path === null) {
    throw new SetupError(
      `Electron's binary ${fetched.why}, so no installer can be built. \`npm run package -- --check\` does everything else.`,
    );
  }
  const dist = join(ROOT, 'node_modules/electron/dist');
  return existsSync(dist) ? dist : electronDistOf(fetched.path, process.platform);
}
