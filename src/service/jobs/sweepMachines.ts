import { runSweep } from '../../lab/sweep/runSweep';
import type { SweepLog } from '../../lab/sweep/sweepLog';
import type { Members } from '../../lab/systems/systemSpawner';
import type { QueueChoice } from '../../shared/contract/calls';
import { queueInWords, type QueueAddress } from '../../shared/sweep/queueAddress';
import { absolutePathOf } from '../preferences/typedPath';
import { queueAddressOf } from './queuePassword';
import type { OpenedSweep } from './sweepJobs';
import { VERSION } from '../version';

interface Queue {
  readonly address: QueueAddress;
  readonly caFile: string | undefined;
}

/** Where the window's sweeps are done: here, or on the machines that work for a queue. */
export class SweepMachines {
  #queue: Queue | null = null;

  /** The queue without its password; null: sweeps are done here. */
  get queue(): string | null {
    return this.#queue === null ? null : queueInWords(this.#queue.address);
  }

  /**
   * Decides it for all sweeps that begin from now on.
   *
   * @throws LabError when there is no such queue; nothing changes then
   */
  async choose(choice: QueueChoice | null): Promise<string | null> {
    const chosen = choice && {
      address: queueAddressOf(choice.address),
      caFile: choice.caFile === undefined ? undefined : absolutePathOf(choice.caFile),
    };
    if (chosen !== null) {
      const { connectQueue } = await import('../../tools/workers/connection');
      (await connectQueue(chosen.address, chosen.caFile)).redis.disconnect();
    }
    this.#queue = chosen;
    return this.queue;
  }

  /** A sweep to be done where that is decided now. @param members called if it runs here */
  open(log: SweepLog, members: () => Promise<Members>): OpenedSweep {
    const queue = this.#queue;
    return {
      log,
      isElsewhere: queue !== null,
      run: (signal, say) => {
        for (const repair of log.repairs) say(repair);
        return queue === null ? runHere(log, members, signal, say) : runShared(log, queue, signal, say);
      },
    };
  }
}

async function runHere(
  log: SweepLog,
  members: () => Promise<Members>,
  signal: AbortSignal,
  say: (text: string) => void,
): Promise<void> {
  await runSweep(log, {
    ...(await members()),
    signal,
    keepTraces: true,
    onEvent: ({ text }) => {
      say(text);
    },
  });
}

async function runShared(
  log: SweepLog,
  { address, caFile }: Queue,
  signal: AbortSignal,
  say: (text: string) => void,
): Promise<void> {
  const [{ connectQueue }, { runSharedSweep }] = await Promise.all([
    import('../../tools/workers/connection'),
    import('../../tools/workers/shareSweep'),
  ]);
  await runSharedSweep(log, { queue: await connectQueue(address, caFile), version: VERSION, signal, say });
}
