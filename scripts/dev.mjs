import { launch } from './lib/launch.mjs';
import { main, ROOT } from './lib/project.mjs';

/** `launch` has built the main process, the preload script and the nodes; only the renderer is served from source. */
const ELECTRON_VITE = ['node_modules/electron-vite/bin/electron-vite.js', 'dev', '--rendererOnly'];

await main(() =>
  launch('npm run dev', {
    electron: (binary) => ({
      command: process.execPath,
      args: ELECTRON_VITE,
      env: { ELECTRON_EXEC_PATH: binary },
    }),
    async browser(options) {
      process.chdir(ROOT);
      // It imports packages, which a fresh clone has only now.
      const { serveWithHotReload } = await import('./lib/devServer.mjs');
      process.exitCode = await serveWithHotReload(options);
    },
  }),
);
