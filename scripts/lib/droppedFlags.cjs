/** @typedef {{ switches?: readonly string[], valued?: readonly string[] }} Flags */

/** The flags of each script that has any. `--help` never gets this far, because npm answers it. @type {Record<string, Flags>} */
const FLAGS = {
  start: { switches: ['browser', 'no-open', 'self-test'], valued: ['port'] },
  dev: { switches: ['browser', 'no-open'], valued: ['port'] },
  test: { switches: ['all', 'rest', 'no-desktop'] },
  compatibility: { valued: ['record'] },
  package: { switches: ['check'] },
  site: { switches: ['serve'] },
  torture: { switches: ['real'], valued: ['minutes', 'seed'] },
};

/**
 * Returns a script's arguments with the flags that npm took for its own, and removes those from `env`. Some versions of
 * npm's PowerShell shim drop `--` (npm/cli#7375). npm 11 turns `--self-test` into `npm_config_self_test=true`,
 * `--no-open` into an empty `npm_config_open`, and `--port 80` into `npm_config_port=true` and the argument `80`.
 * npm 12 refuses unknown flags before the script starts (npm/cli#9276), so only those that npm also has, such as
 * `--browser`, get here.
 *
 * @param {string} script
 * @param {readonly string[]} words
 * @param {NodeJS.ProcessEnv} env
 * @returns {string[]}
 */
function withDroppedFlags(script, words, env) {
  const { switches = [], valued = [] } = FLAGS[script] ?? {};
  const take = (/** @type {string} */ flag) => {
    const key = `npm_config_${flag.replace(/^no-/, '').replaceAll('-', '_')}`;
    const value = env[key];
    Reflect.deleteProperty(env, key);
    return value;
  };
  const isSet = (/** @type {string} */ flag) =>
    (flag.startsWith('no-') ? ['', 'false'] : ['true']).includes(take(flag) ?? 'unset');
  const flags = switches.filter(isSet).map((flag) => `--${flag}`);
  const values = valued
    .map((flag) => ({ flag, value: take(flag) }))
    .filter(({ value }) => value !== undefined);
  const bare = values.filter(({ value }) => value === 'true');
  if (bare.length > 1) {
    process.stderr.write(
      `npm took ${bare.map(({ flag }) => `--${flag}`).join(' and ')} apart from their values. Write each as --flag=value, or quote the separator: '--'.\n`,
    );
    process.exit(2);
  }
  const joined = values.filter((one) => !bare.includes(one)).map(({ flag, value }) => `--${flag}=${value}`);
  return [...flags, ...joined, ...bare.map(({ flag }) => `--${flag}`), ...words];
}

module.exports = { withDroppedFlags };
