import { findOrFetchElectron } from './lib/electronDownload.mjs';
import { main, ROOT, SetupError } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';

/** Prints the path of Electron's binary, which it downloads if necessary. */
await main(async () => {
  await setUp({ build: false });
  const binary = await findOrFetchElectron(ROOT);
  if (binary.path === null) throw new SetupError(`Electron's binary ${binary.why}.`);
  process.stdout.write(`${binary.path}\n`);
});
