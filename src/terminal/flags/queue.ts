import type { QueueAddress } from '../../shared/sweep/queueAddress';
import { queueAddressOf } from '../../service/jobs/queuePassword';
import { flag, text, type Flag } from '../commandLine/flag';

export const on: Flag<QueueAddress | undefined> = flag(
  '<queue>',
  'Distribute the sweep to machines running raft-lab worker, via the Redis server at redis://HOST',
  (address) => queueAddressOf(address),
);

export const cacert: Flag<string | undefined> = text(
  '<file>',
  'CA certificates (PEM) to verify a rediss:// queue, instead of the default ones',
);
