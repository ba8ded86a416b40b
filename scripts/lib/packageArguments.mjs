import { parseArgs } from 'node:util';
import { SetupError } from './project.mjs';

/** A target is named after its file's extension. `builder` is the target that electron-builder gets for it. */
const TARGETS = /** @type {const} */ ([
  { name: 'deb', platform: 'linux', builder: 'deb' },
  { name: 'AppImage', platform: 'linux', builder: 'AppImage' },
  { name: 'tar.gz', platform: 'linux', builder: 'dir' },
  { name: 'dmg', platform: 'darwin', builder: 'dmg' },
  { name: 'exe', platform: 'win32', builder: 'nsis' },
]);
const SYSTEMS = {
  linux: { name: 'Linux', flag: '--linux' },
  darwin: { name: 'macOS', flag: '--mac' },
  win32: { name: 'Windows', flag: '--win' },
};

export const USAGE = `npm run package             an installer for this system, in dist/desktop: .deb and AppImage, .dmg or .exe
npm run package -- TARGET…  only these: deb, AppImage or tar.gz on Linux, dmg on macOS, exe on Windows
npm run package -- --check  only puts the app together, without an installer, in dist/check`;

/**
 * Reads the arguments of `npm run package`. `targetFlags` are for electron-builder, and empty if no target is given.
 *
 * @param {string[]} args
 * @param {NodeJS.Platform} platform
 * @throws {SetupError} with exit code 2
 */
export function readPackageArguments(args, platform) {
  const { values, positionals } = parse(args);
  const targets = [...new Set(positionals.map((word) => findTarget(word, platform)))];
  const [first] = targets;
  if (values.check && first) throw refusal('--check makes no installer, so it takes no target.');
  return {
    ...values,
    targetFlags: first ? [SYSTEMS[first.platform].flag, ...targets.map(({ builder }) => builder)] : [],
    wantsArchive: targets.some(({ name }) => name === 'tar.gz'),
  };
}

/** @param {string[]} args */
function parse(args) {
  try {
    const options = /** @type {const} */ ({
      check: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    });
    return parseArgs({ args, options, allowPositionals: true });
  } catch {
    throw refusal('npm run package accepts only targets or --check, after `--`.');
  }
}

/** @param {string} word @param {NodeJS.Platform} platform */
function findTarget(word, platform) {
  const target = TARGETS.find(({ name }) => name.toLowerCase() === word.toLowerCase());
  if (target === undefined) throw refusal(`Unknown target "${word}".`);
  if (target.platform === platform) return target;
  throw refusal(`The target ${target.name} can be built only on ${SYSTEMS[target.platform].name}.`);
}

/** @param {string} problem */
function refusal(problem) {
  return new SetupError(`${problem}\n${USAGE}`, 2);
}
