import { launch } from './lib/launch.mjs';
import { main, ROOT } from './lib/project.mjs';
import { runSelfTest } from './lib/selfTest.mjs';

await main(() =>
  launch('npm start', {
    electron: (binary) => ({ command: binary, args: [ROOT] }),
    selfTest: runSelfTest,
    async browser({ port, open }) {
      const flags = [...(port === undefined ? [] : ['--port', port]), ...(open ? ['--open'] : [])];
      process.argv.splice(2, Infinity, 'serve', ...flags);
      await import(new URL('../out/main/cli.js', import.meta.url).href);
    },
  }),
);
