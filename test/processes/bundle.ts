import { join } from 'node:path';
import { build } from 'vite';
import { ROOT } from '../../scripts/lib/project.mjs';

/**
 * Bundles a test's own program for Node, as electron-vite does.
 * @param entry the source file, relative to the project's root
 * @param outDir a folder that only the caller uses
 * @returns the program's path
 */
export async function bundle(entry: string, outDir: string): Promise<string> {
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      outDir,
      emptyOutDir: false,
      target: 'node26',
      rolldownOptions: { output: { entryFileNames: 'main.mjs' } },
    },
  });
  return join(outDir, 'main.mjs');
}
