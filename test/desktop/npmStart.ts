import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { ROOT } from '../../scripts/lib/project.mjs';

const IS_WINDOWS = process.platform === 'win32';
const OUTCOME = /is ready in its own window|opens in your browser/;

/** Runs `npm start` until it has a ready window, turns to the browser, or exits. */
export async function npmStart(env: NodeJS.ProcessEnv, flags = '') {
  const options = { cwd: ROOT, env: { ...process.env, ...env }, shell: true, detached: !IS_WINDOWS };
  const child = spawn(`npm start -- ${flags}`, options);
  let printed = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      const wasDecided = OUTCOME.test(printed);
      printed += text;
      if (wasDecided || !OUTCOME.test(printed)) return;
      if (IS_WINDOWS) spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f']);
      else process.kill(-child.pid!, 'SIGINT');
    });
  }
  await once(child, 'close');
  // Ctrl+C also reaches the window's process, whose end the app may log.
  return { exitCode: child.exitCode, printed, untilOutcome: printed.split(OUTCOME)[0]! };
}
