import { setAudience } from '../../../shared/basics/audience';
import { childSpawner } from '../../../lab/spawn/childSpawner';
import { defaultRunsFolder, writableFolder } from '../../../service/folders';
import { openLab } from '../../openLab';
import { startBrowserHost } from '../../server/browserHost';
import { command, nothing } from '../../../terminal/commandLine/command';
import { integer, onOff, describeDefault, withDefault } from '../../../terminal/commandLine/flag';
import { print } from '../../../terminal/io/output';
import { untilInterrupted } from '../../../terminal/io/interrupt';
import { openBrowser } from '../../../terminal/io/openBrowser';

export const serve = command({
  takes: nothing,
  flags: {
    port: describeDefault(
      'any free port',
      withDefault(integer({ min: 0, max: 65_535 }, 'Port on 127.0.0.1'), 0),
    ),
    open: onOff('Also open a browser'),
  },
  examples: ['serve --port 8080'],
  async run({ port, open }, _, { nodeEntry, rendererFolder, scenariosFolder }) {
    setAudience('window');
    const lab = await openLab({
      host: 'browser',
      spawner: childSpawner(nodeEntry),
      scenariosFolder,
      runsFolder: await writableFolder(defaultRunsFolder()),
    });
    const host = await startBrowserHost({ lab, rendererFolder, port });
    print(`Raft Lab: ${host.url}\nPress Ctrl+C to stop.`);
    if (open) await openBrowser(host.url);
    await untilInterrupted();
    await host.close();
    await lab.close();
    return 0;
  },
});
