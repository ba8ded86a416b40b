import { realpathSync } from 'node:fs';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'electron-vite';
import { build, type Plugin } from 'vite';
import { builtFrom } from './scripts/lib/commit.mjs';

/** The Node inside Electron 41, the oldest Electron that is tested. */
const NODE_TARGET = 'node24';

/** Set by `scripts/lib/plainPath.mjs`, whose links Vite must not follow. */
const resolve = { preserveSymlinks: process.env['RAFT_LAB_KEEP_LINKS'] === '1' };

const NODE_FILES = [
  ['node.cjs', 'src/node/boot.ts'],
  ['raftNode.cjs', 'src/node/index.ts'],
] as const;

/**
 * What `help` and completion import, and what most commands do. Otherwise every combination of commands gets a
 * file of its own, and `predict` loads 130 of them. Each group takes its imports along, so that the files form no cycle.
 */
const SHARED_CHUNKS = [
  { name: 'help', test: /[\\/]main[\\/]cli[\\/](main|completion)\.ts$/ },
  { name: 'common', test: /[\\/](shared|lab|node|node_modules|terminal[\\/]flags)[\\/]/, minShareCount: 13 },
];

/**
 * The forked Raft node, what it runs first and its program, in files that share no chunk with the others: what the lab
 * alone needs of their common modules would be loaded with each node (measured: 90 instead of 107 ms of processor time
 * from fork to ready). As CommonJS, which a process loads in 10 ms less.
 */
function raftNode(): Plugin {
  return {
    name: 'raft-node',
    apply: 'build',
    async closeBundle() {
      for (const [name, entry] of NODE_FILES) {
        await build({
          configFile: false,
          logLevel: 'warn',
          resolve,
          ssr: { noExternal: true },
          build: {
            ssr: entry,
            target: NODE_TARGET,
            sourcemap: true,
            outDir: 'out/main',
            emptyOutDir: false,
            rolldownOptions: { output: { format: 'cjs', entryFileNames: name } },
          },
        });
      }
    },
  };
}

/** The package `open` names a variable __dirname, and so does what electron-vite writes at the head of a file. */
function renameDirnameOfOpen(): Plugin {
  return {
    name: 'rename-dirname-of-open',
    transform: {
      filter: { id: /\/node_modules\/open\// },
      handler: (code) => ({ code: code.replaceAll('__dirname', 'ownFolder'), map: null }),
    },
  };
}

/** Stores and other plain modules hold state that a hot update would leave stale, so they reload the page. */
function reloadForScripts(): Plugin {
  return {
    name: 'reload-for-scripts',
    apply: 'serve',
    hotUpdate({ file, modules }) {
      if (!file.endsWith('.ts') || modules.length === 0) return undefined;
      this.environment.hot.send({ type: 'full-reload' });
      return [];
    },
  };
}

/**
 * Three entries for the main side, besides the nodes: the Electron app, the terminal (with the browser host) and the
 * thread that simulates. All are bundled whole. The renderer's target is for the browsers of the browser host.
 */
export default defineConfig({
  main: {
    resolve,
    plugins: [renameDirnameOfOpen(), raftNode()],
    define: { BUILT_FROM: JSON.stringify(builtFrom()) },
    build: {
      license: { fileName: 'LICENSES.md' },
      target: NODE_TARGET,
      sourcemap: true,
      externalizeDeps: false,
      rolldownOptions: {
        input: {
          index: 'src/main/index.ts',
          cli: 'src/main/cli.ts',
          worker: 'src/main/worker.ts',
        },
        output: { codeSplitting: { groups: SHARED_CHUNKS } },
      },
    },
  },
  preload: {
    resolve,
    build: {
      externalizeDeps: false,
      rolldownOptions: { output: { format: 'cjs', entryFileNames: '[name].cjs' } },
    },
  },
  renderer: {
    resolve,
    plugins: [vue(), reloadForScripts()],
    server: {
      host: '127.0.0.1',
      cors: false,
      // The default is the whole project, which includes stored runs.
      fs: { allow: ['src', 'docs', 'README.md', 'node_modules'].map((folder) => realpathSync(folder)) },
    },
    build: {
      target: 'es2022',
      minify: true,
      // Nothing is put into data: addresses, which the page's policy forbids.
      assetsInlineLimit: 0,
      chunkSizeWarningLimit: 2000,
      // Reka UI imports tooltips and popovers at their first use, which would fail in a browser whose lab has ended.
      rolldownOptions: {
        output: { codeSplitting: { groups: [{ name: 'reka', test: /[\\/]reka-ui[\\/]/ }] } },
      },
    },
  },
});
