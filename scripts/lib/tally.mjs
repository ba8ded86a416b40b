/**
 * @typedef {object} Tally
 * @property {number} passed
 * @property {readonly string[]} failures what failed and why, a line each
 */

/** @param {readonly Tally[]} tallies @returns {Tally} */
export function sum(tallies) {
  return {
    passed: tallies.reduce((total, { passed }) => total + passed, 0),
    failures: tallies.flatMap(({ failures }) => failures),
  };
}

/** The end of every test command: each failure once more, and the tally as the last line. @param {Tally} tally */
export function tallyLines({ passed, failures }) {
  const again = failures.map((failure) => `failed: ${failure}\n`).join('');
  return `${again}${passed} passed, ${failures.length} failed\n`;
}

/** One phrase per reason, such as "3 tests that need etcd". @param {readonly (string | null)[]} reasons */
export function skipsInWords(reasons) {
  return [...new Set(reasons)].map((reason) => {
    const count = reasons.filter((one) => one === reason).length;
    const [tests, need] = count === 1 ? ['1 test', 'needs'] : [`${count} tests`, 'need'];
    return reason === null
      ? `${tests} left out by a filter, by \`skip\` or after a failure`
      : `${tests} that ${need} ${reason}`;
  });
}
