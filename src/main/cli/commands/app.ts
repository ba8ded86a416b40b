import { pathToFileURL } from 'node:url';
import type * as Launcher from '../../../../scripts/app.mjs';
import { LabError } from '../../../shared/basics/errors';
import { command, nothing } from '../../../terminal/commandLine/command';
import { describeDefault, integer, onOff } from '../../../terminal/commandLine/flag';

export const app = command({
  takes: nothing,
  flags: {
    browser: onOff('Use your browser, without trying the desktop app'),
    port: describeDefault(
      'any free port',
      integer({ min: 0, max: 65_535 }, 'Use your browser, with this port on 127.0.0.1'),
    ),
    open: onOff('With --no-open, only print the address for your browser', true),
  },
  examples: ['app', 'app --browser'],
  async run({ browser, port, open }, _, context, typed) {
    const impliesBrowser = port !== undefined || !open;
    if (impliesBrowser && !browser && typed.includes('browser')) {
      throw new LabError('bad-argument', '--port and --no-open are for the browser. Leave out --no-browser.');
    }
    // The launcher is not bundled, because `npm start` needs it before there is a build.
    const { launchApp } = (await import(pathToFileURL(context.launcherEntry).href)) as typeof Launcher;
    const outcome = await launchApp({ browser: browser || impliesBrowser, port: port?.toString(), open });
    if ('exitCode' in outcome) return outcome.exitCode;
    return (await import('./serve')).serve.start('serve', outcome.serveFlags, context);
  },
});
