#!/usr/bin/env node
// Takes the place of fpm, which electron-builder would download. Saves the arguments, and the files for /usr, in the
// folder RAFT_LAB_TEST_FPM.
const { cpSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');

const folder = process.env.RAFT_LAB_TEST_FPM;
const words = process.argv.slice(2);
writeFileSync(join(folder, 'fpm.json'), JSON.stringify(words));
for (const [from, to] of words.map((word) => word.split('=/usr/'))) {
  if (to !== undefined) cpSync(from, join(folder, 'usr', to));
}
