// This file runs before anything else and on any version of Node, so it is written in ES5.
/** @type {string} */
var RANGE = require('../../package.json').engines.node;

/** @type {(version: string) => number[]} */
function numbersIn(version) {
  return (version.match(/\d+/g) || []).map(Number);
}

/**
 * Whether a version is in `engines`, whose alternatives have the forms `^20.20` and `>=24`.
 * @param {string} version
 */
function isSupported(version) {
  var own = numbersIn(version);
  return RANGE.split('||').some(function (alternative) {
    var least = numbersIn(alternative);
    if (own[0] === least[0]) return Number(own[1]) >= (least[1] || 0);
    return alternative.indexOf('>=') !== -1 && Number(own[0]) > Number(least[0]);
  });
}

/** The supported versions, as the README words them. */
var IN_WORDS = RANGE.replace(/\^(\d+)(\.\d+)/g, '$1$2 or a later $1')
  .replace(/>=(\d+)/, 'or $1 and later')
  .replace(/ \|\|/g, ',');

/** Ends the process with one message unless this version of Node is supported. */
function requireSupported() {
  if (isSupported(process.versions.node)) return;
  process.stderr.write('Raft Lab needs Node ' + IN_WORDS + '. This is Node ' + process.versions.node + '.\n');
  process.stderr.write('Install the LTS version from https://nodejs.org, and run the command again.\n');
  process.exit(1);
}

module.exports = { IN_WORDS: IN_WORDS, isSupported: isSupported, requireSupported: requireSupported };
