import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from './project.mjs';

/** What only makes installers is installed here. */
export const PACKAGING = join(ROOT, 'packaging');

/** Whether the installed app can be tested: its packages are here, or this is a machine that tests everything. */
export function hasPackaging() {
  return process.env['CI'] === 'true' || existsSync(join(PACKAGING, 'node_modules/electron-builder'));
}

/**
 * The folder that electron-builder takes as `electronDist`. On macOS, that folder contains Electron.app, whose binary
 * is in Contents/MacOS.
 *
 * @param {string} binary the path of Electron's binary, or of a link to the binary
 * @param {NodeJS.Platform} platform
 */
export function electronDistOf(binary, platform) {
  const folder = dirname(realpathSync(binary));
  return platform === 'darwin' ? join(folder, '../../..') : folder;
}

/**
 * The environment without empty signing variables. GitHub passes a missing secret as an empty string, and on macOS
 * electron-builder takes an empty CSC_LINK for the path of a certificate.
 *
 * @param {NodeJS.ProcessEnv} env
 * @returns {NodeJS.ProcessEnv}
 */
export function withoutEmptySigningVariables(env) {
  const isSigning = /^(?:(?:WIN_)?CSC|APPLE)_/;
  return Object.fromEntries(
    Object.entries(env).filter(([name, value]) => !isSigning.test(name) || value?.trim()),
  );
}
