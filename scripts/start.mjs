import { launch } from './lib/launch.mjs';
import { builtApp, serveFlags } from './lib/openApp.mjs';
import { main } from './lib/project.mjs';
import { runSelfTest } from './lib/selfTest.mjs';

await main(() =>
  launch('npm start', {
    electron: builtApp,
    selfTest: runSelfTest,
    async browser(options) {
      process.argv.splice(2, Infinity, 'serve', ...serveFlags(options));
      await import(new URL('../out/main/cli.js', import.meta.url).href);
    },
  }),
);
