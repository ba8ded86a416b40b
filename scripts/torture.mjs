import { join } from 'node:path';
import { main, ROOT } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';

/** Clusters under faults of all kinds, for as long as one likes: --minutes, --seed, --real. */
await main(async () => {
  await setUp();
  const { build } = await import('vite');
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: 'test/torture/index.ts',
      outDir: join(ROOT, 'out/torture'),
      target: 'node26',
      emptyOutDir: true,
    },
  });
  await import(new URL('../out/torture/index.js', import.meta.url).href);
});
