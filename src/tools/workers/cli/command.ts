import { availableParallelism, hostname } from 'node:os';
import { childSpawner } from '../../../lab/spawn/childSpawner';
import { LabError } from '../../../shared/basics/errors';
import { removeDataFolder } from '../../../lab/cluster/dataFolder';
import { makeDataFolder } from '../../../service/folders';
import { VERSION } from '../../../service/version';
import { command, one } from '../../../terminal/commandLine/command';
import { describeDefault, integer, text } from '../../../terminal/commandLine/flag';
import { queueAddressOf } from '../../../service/jobs/queuePassword';
import { binary } from '../../../terminal/flags/output';
import { cacert } from '../../../terminal/flags/queue';
import { onInterrupt } from '../../../terminal/io/interrupt';
import { print } from '../../../terminal/io/output';

const MOST_THREADS = 256;

export const worker = command({
  takes: one('queue'),
  flags: {
    name: describeDefault(
      'the host name',
      text('<name>', 'Name of this machine, also recorded in trials.csv'),
    ),
    threads: describeDefault(
      'one per core',
      integer({ min: 1, max: MOST_THREADS }, 'Number of parallel simulations'),
    ),
    binary,
    cacert,
  },
  examples: ['worker redis://127.0.0.1', 'worker rediss://queue.example:6380 --name rack-3'],
  async run({ name, threads = availableParallelism(), binary, cacert }, queue, { nodeEntry }) {
    const address = queueAddressOf(queue);
    const [{ connectQueue }, { machineNameFrom, machineNameSchema }, { runWorker }] = await Promise.all([
      import('../connection'),
      import('../messages'),
      import('../worker'),
    ]);
    const machine = machineNameSchema.safeParse(name ?? machineNameFrom(hostname()));
    if (!machine.success) {
      throw new LabError('bad-argument', `--name must be ${machine.error.issues[0]?.message ?? ''}.`);
    }
    const connection = await connectQueue(address, cacert);
    const stop = new AbortController();
    const takeOff = onInterrupt(() => {
      stop.abort();
    });
    const dataFolder = await makeDataFolder();
    try {
      await runWorker({
        queue: connection,
        name: machine.data,
        version: VERSION,
        threads,
        spawner: childSpawner(nodeEntry),
        binary,
        dataFolder,
        signal: stop.signal,
        say: print,
      });
      return 0;
    } finally {
      await removeDataFolder(dataFolder);
      takeOff();
    }
  },
});
