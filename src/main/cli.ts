import { enableCompileCache } from 'node:module';
import { join } from 'node:path';
import { setupStreams } from '../terminal/io/streams';
import { BUILT_FROM_COMMIT, VERSION } from '../service/version';

const OUT = join(import.meta.dirname, '..');
const words = process.argv.slice(2);

setupStreams();

// `--version` is called often, also by scripts, so it is answered without loading the rest of the CLI.
if (words[0] === '--version' || words[0] === '-v') {
  const machine = `${process.platform}-${process.arch} node-${process.version}`;
  const from = BUILT_FROM_COMMIT === null ? '' : ` built from ${BUILT_FROM_COMMIT}`;
  process.stdout.write(`raft-lab/${VERSION} ${machine}${from}\n`);
} else {
  enableCompileCache();
  const { runCli } = await import('./cli/main');
  const { runAsProcess } = await import('../terminal/io/interrupt');
  await runAsProcess(() =>
    runCli(words, {
      nodeEntry: join(OUT, 'main/node.cjs'),
      launcherEntry: join(OUT, '../scripts/app.mjs'),
      rendererFolder: join(OUT, 'renderer'),
      scenariosFolder: join(OUT, '../scenarios'),
    }),
  );
}
