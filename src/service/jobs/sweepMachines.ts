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

export type RunSweep = (log: SweepLog, hooks: SweepHooks) => Promise<void>;

/** Connects to the queue that distributes sweeps to workers. @throws LabError if the queue is unreachable */
export type OpenQueue = (
  address: QueueAddress,
  caFile: string | undefined,
) => Promise<{ readonly run: RunSweep; readonly close: () => void }>;

/** Supplies a sweep's nodes once this machine is free for them, or as soon as `signal` aborts. */
type MembersHere = (signal: AbortSignal) => Promise<Members>;

interface Queue {
  readonly address: QueueAddress;
  readonly caFile: string | undefined;
}

/** Selects where the window's sweeps run: on this machine, or on the workers of a queue. */
export class SweepMachines {
  #queue: Queue | null = null;

  constructor(private readonly openQueue: OpenQueue) {}

  /** Address of the selected queue without its password, or null if sweeps run on this machine. */
  get queue(): string | null {
    return this.#queue === null ? null : queueInWords(this.#queue.address);
  }

  /**
   * Selects the queue (null for this machine) for all sweeps that start from now on, and returns its address.
   *
   * @throws LabError if the queue is unreachable; the selection is then unchanged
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

  /**
   * Binds a sweep to the currently selected queue or to this machine.
   *
   * @param members called only if the sweep runs on this machine
   */
  open(log: SweepLog, members: MembersHere): OpenedSweep {
    const queue = this.#queue;
    return {
      log,
      isElsewhere: queue !== null,
      run: async (signal, say, onCluster) => {
        if (queue === null) return runHere(log, members, { signal, say }, onCluster);
        return (await this.openQueue(queue.address, queue.caFile)).run(log, { signal, say });
      },
    };
  }
}

async function runHere(
  log: SweepLog,
  members: MembersHere,
  { signal, say }: SweepHooks,
  onCluster: OnCluster,
): Promise<void> {
  await runSweep(log, {
    ...(await members(signal)),
    signal,
    onCluster,
    keepTraces: true,
    onEvent: ({ text }) => {
      say(text);
    },
  });
}
