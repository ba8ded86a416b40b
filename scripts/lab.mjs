#!/usr/bin/env node
// An old Node must get as far as the check of its version, so this file has no top-level await and no newer syntax.
import fs from 'fs';
import nodeVersion from './lib/nodeVersion.cjs';

nodeVersion.requireSupported();

const build = new URL('build.mjs', import.meta.url);
const terminal = new URL('../out/main/cli.js', import.meta.url);

async function start() {
  // A checkout is installed and built first. An installed package is built already, and has no build script.
  if (fs.existsSync(build)) await import(build.href);
  else if (!fs.existsSync(terminal)) {
    process.stderr.write(
      'This raft-lab was installed without its build. Install a package made by `npm pack`.\n',
    );
    process.exitCode = 1;
  }
  // In this very process: signals and exit codes need no relaying.
  if (process.exitCode === undefined) await import(terminal.href);
}

void start();
