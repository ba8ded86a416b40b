import type { QueueAddress } from '../../../shared/sweep/queueAddress';
import { queueAddressOf } from '../../jobs/queuePassword';
import { flag, text, type Flag } from '../commandLine/flag';

export const on: Flag<QueueAddress | undefined> = flag(
  '<queue>',
  'Share it out among the machines on which raft-lab worker runs, by the Redis at redis://HOST',
  (address) => queueAddressOf(address),
);

export const cacert: Flag<string | undefined> = text(
  '<file>',
  'CA certificates, PEM, that verify a rediss:// queue instead of the default ones',
);
