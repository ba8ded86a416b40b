// This file runs before anything else and on any version of Node, so it is written in ES5.

/** The oldest major version that `engines` allows, whose form is `>=26`. */
var OLDEST = Number(require('../../package.json').engines.node.replace('>=', ''));

/** The supported versions, as the README words them. */
var IN_WORDS = OLDEST + ' or later';

/** @param {string} version */
function isSupported(version) {
  return parseInt(version, 10) >= OLDEST;
}

/** Ends the process with one message unless this version of Node is supported. */
function requireSupported() {
  if (isSupported(process.versions.node)) return;
  process.stderr.write('Raft Lab needs Node ' + IN_WORDS + '. This is Node ' + process.versions.node + '.\n');
  process.stderr.write('Install it from https://nodejs.org, and run the command again.\n');
  process.exit(1);
}

module.exports = { IN_WORDS: IN_WORDS, isSupported: isSupported, requireSupported: requireSupported };
