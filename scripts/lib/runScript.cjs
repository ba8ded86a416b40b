const { join } = require('node:path');
const { pathToFileURL } = require('node:url');
const { withDroppedFlags } = require('./droppedFlags.cjs');

/** The scripts that run Vite in the clone itself. Vite reads `#` and `?` in a path as parts of a URL. */
const NEED_PLAIN_PATH = ['test', 'dev', 'bench', 'conformance', 'mutants', 'torture', 'site'];

const [name = '', ...words] = process.argv.slice(2);
const script = join(__dirname, '..', `${name}.mjs`);
if (NEED_PLAIN_PATH.includes(name) && /[#?]/.test(script)) {
  process.stderr.write(
    `This command uses Vite, which cannot work in a folder whose path contains # or ?. Move the clone from ${join(__dirname, '../..')}. \`npm start\` and \`npx raft-lab\` do work here.\n`,
  );
  process.exit(1);
}
process.argv.splice(1, Infinity, script, ...withDroppedFlags(name, words, process.env));
void import(pathToFileURL(script).href);
