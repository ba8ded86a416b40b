import type { OpenQueue } from '../../service/jobs/sweepMachines';
import { VERSION } from '../../service/version';
import { connectQueue } from './connection';
import { runSharedSweep } from './shareSweep';

export const openQueue: OpenQueue = async (address, caFile) => {
  const queue = await connectQueue(address, caFile);
  return {
    run: (log, hooks) => runSharedSweep(log, { ...hooks, queue, version: VERSION }),
    close: () => {
      queue.redis.disconnect();
    },
  };
};
