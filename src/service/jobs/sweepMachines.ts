import { runSweep } from '../../lab/sweep/runSweep';
import type { SweepLog } from '../../lab/sweep/sweepLog';
import type { Members } from '../../lab/systems/systemSpawner';
import type { QueueChoice } from '../../shared/contract/calls';
import { queueInWords, type QueueAddress } from '../../shared/sweep/queueAddress';
import type { OnCluster } from '../cluster/measuredClusters';
import { absolutePathOf } from '../preferences/typedPath';
import { queueAddressOf } from './queuePassword';
import type { OpenedSweep } from './sweepJobs';

interface SweepHooks {
  readonly signal: AbortSignal;
  readonly say: (text: string) => void;
}

/** Runs the remaining trials of a sweep. */
export type RunSweep = (log: SweepLog, hooks: SweepHooks) => Promise<void>;

/** Connects to the queue of other machines. @throws LabError when there is no such queue */
export type OpenQueue = (
  address: QueueAddress,
  caFile: string | undefined,
) => Promise<{ readonly run: RunSweep; readonly close: () => void }>;

interface Queue {
  readonly address: QueueAddress;
  readonly caFile: string | undefined;
}

/** Where the window's sweeps are done: here, or on the machines that work for a queue. */
export class SweepMachines {
  #queue: Queue | null = null;

  constructor(private readonly openQueue: OpenQueue) {}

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
    if (chosen !== null) (await this.openQueue(chosen.address, chosen.caFile)).close();
    this.#queue = chosen;
    return this.queue;
  }

  /** A sweep to be done where that is decided now. @param members called if it runs here */
  open(log: SweepLog, members: () => Promise<Members>): OpenedSweep {
    const queue = this.#queue;
    return {
      log,
      isElsewhere: queue !== null,
      run: async (signal, say, onCluster) => {
        for (const repair of log.repairs) say(repair);
        if (queue === null) return runHere(log, members, { signal, say }, onCluster);
        return (await this.openQueue(queue.address, queue.caFile)).run(log, { signal, say });
      },
    };
  }
}

async function runHere(
  log: SweepLog,
  members: () => Promise<Members>,
  { signal, say }: SweepHooks,
  onCluster: OnCluster,
): Promise<void> {
  await runSweep(log, {
    ...(await members()),
    signal,
    onCluster,
    keepTraces: true,
    onEvent: ({ text }) => {
      say(text);
    },
  });
}
