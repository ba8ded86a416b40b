import type { Spawner } from '../../lab/spawn/spawner';
import { runSweep } from '../../lab/sweep/runSweep';
import type { SweepLog } from '../../lab/sweep/sweepLog';
import { membersFor } from '../../lab/systems/systemSpawner';
import { queueInWords, type QueueAddress } from '../../shared/sweep/queueAddress';
import { queueAddressOf } from './queuePassword';
import type { OpenedSweep } from './sweepJobs';
import { VERSION } from '../version';

/** Where the window's sweeps are done: here, or on the machines that work for a queue. */
export class SweepMachines {
  #address: QueueAddress | null = null;

  /** The queue without its password; null: sweeps are done here. */
  get queue(): string | null {
    return this.#address === null ? null : queueInWords(this.#address);
  }

  /**
   * Decides it for all sweeps that begin from now on.
   *
   * @throws LabError when there is no such queue; nothing changes then
   */
  async choose(address: string | null): Promise<string | null> {
    const chosen = address === null ? null : queueAddressOf(address);
    if (chosen !== null) {
      const { connectQueue } = await import('../../lab/distribution/connection');
      (await connectQueue(chosen)).redis.disconnect();
    }
    this.#address = chosen;
    return this.queue;
  }

  /** A sweep to be done where that is decided now. @param spawner starts the lab's own nodes */
  open(log: SweepLog, spawner: Spawner): OpenedSweep {
    const address = this.#address;
    return {
      log,
      isElsewhere: address !== null,
      run: (signal, say) =>
        address === null ? runHere(log, spawner, signal) : runShared(log, address, signal, say),
    };
  }
}

async function runHere(log: SweepLog, spawner: Spawner, signal: AbortSignal): Promise<void> {
  const members = await membersFor(log.sweep, spawner);
  await runSweep(log, { ...members, signal, keepTraces: true });
}

async function runShared(
  log: SweepLog,
  address: QueueAddress,
  signal: AbortSignal,
  say: (text: string) => void,
): Promise<void> {
  const [{ connectQueue }, { runSharedSweep }] = await Promise.all([
    import('../../lab/distribution/connection'),
    import('../../lab/distribution/shareSweep'),
  ]);
  await runSharedSweep(log, { queue: await connectQueue(address), version: VERSION, signal, say });
}
