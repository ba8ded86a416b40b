import { builtApp, openApp, serveFlags } from './lib/openApp.mjs';
import { main } from './lib/project.mjs';

/**
 * The launcher's entry for `raft-lab app`. Runs the desktop app to its end, or returns the flags with which the caller
 * must run `raft-lab serve` instead. Prints its own errors.
 *
 * @param {import('./lib/openApp.mjs').Wish} wish
 * @returns {Promise<{ exitCode: number } | { serveFlags: string[] }>}
 */
export async function launchApp(wish) {
  /** @type {string[] | undefined} */
  let flags;
  await main(async () => {
    const browser = await openApp('raft-lab app --browser', wish, builtApp);
    if (browser !== null) flags = serveFlags(browser);
  });
  return flags === undefined ? { exitCode: Number(process.exitCode ?? 0) } : { serveFlags: flags };
}
