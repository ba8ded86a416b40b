import { monotonicMs } from '../../shared/basics/time';
import type { MachineDelays } from '../../shared/delays/machineDelays';
import type { Cluster } from '../cluster/cluster';
import { MachineDelayLog, type DelaySamples } from '../cluster/machineDelayLog';

export interface ClusterDelays {
  /** Assigns all delay samples since the previous call to the trial that has just ended. */
  trialEnded(clean: boolean): void;
  close(): void;
}

/**
 * Collects the delays that the machine adds during a run. The result covers only clean trials, because predictions are
 * compared with those, or all trials if too few are clean.
 */
export class RunDelays {
  readonly #all = new MachineDelayLog(Infinity);
  readonly #clean = new MachineDelayLog(Infinity);

  of({ events }: Pick<Cluster, 'events'>): ClusterDelays {
    let ofTrial: DelaySamples[] = [];
    const close = events.onSamples((samples) => {
      ofTrial.push(samples);
    });
    return {
      trialEnded: (clean) => {
        for (const samples of ofTrial) {
          this.#all.add(samples);
          if (clean) this.#clean.add(samples);
        }
        ofTrial = [];
      },
      close,
    };
  }

  get result(): MachineDelays {
    const nowMs = monotonicMs();
    const log = this.#clean.knowsVotes(nowMs) ? this.#clean : this.#all;
    return log.delays(nowMs);
  }
}
