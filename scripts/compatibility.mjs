import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { main, messageOf, say, SetupError } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';

const USAGE = `npm run compatibility                      checks this build against every set in test/fixtures/released
npm run compatibility -- FOLDER…           checks it against the sets in these folders
npm run compatibility -- --record FOLDER   records this build's set in a new folder, as \`npm run release\` does`;

/** Checks that this build still accepts and prints what released versions did. See test/fixtures/released/README.md. */
await main(async () => {
  const { help, record, folders } = readArguments();
  if (help) return void process.stdout.write(`${USAGE}\n`);
  await setUp();
  // These modules import packages, which only `setUp` guarantees.
  const { checkSets } = await import('./compatibility/checkSet.mjs');
  const { recordSet } = await import('./compatibility/recordSet.mjs');
  const { readSet, releasedSets } = await import('./compatibility/sets.mjs');
  if (record !== undefined) {
    await recordSet(record);
    return say(`Recorded ${record}.`);
  }
  const findings = await checkSets(folders.length === 0 ? releasedSets() : folders.map(readSet));
  process.stdout.write(findings.report());
  if (findings.problems.length > 0) process.exitCode = 1;
});

function readArguments() {
  // npm runs a script in the project's root, and names the user's folder in INIT_CWD.
  const located = (/** @type {string} */ path) => resolve(process.env['INIT_CWD'] ?? '', path);
  try {
    const { values, positionals } = parseArgs({
      options: { help: { type: 'boolean' }, record: { type: 'string' } },
      allowPositionals: true,
    });
    if (values.record !== undefined && positionals.length > 0) throw new Error('--record takes one folder.');
    const record = values.record === undefined ? undefined : located(values.record);
    return { help: values.help, record, folders: positionals.map(located) };
  } catch (error) {
    throw new SetupError(`${messageOf(error).replace(/(?<=\.) To specify.*/, '')}\n${USAGE}`, 2);
  }
}
