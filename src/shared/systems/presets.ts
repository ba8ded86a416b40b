import { NO_DELAY } from '../delays/distribution';
import type { Retune } from '../cluster/settings';
import { SYSTEMS } from '.';

/** A named set of timing and network settings. Applying it retunes the running cluster without a restart. */
export interface Preset {
  readonly id: string;
  readonly name: string;
  /** The preset's source and what it demonstrates, including any weakness that the lab's verdict would name. */
  readonly about: string;
  readonly change: Retune & { readonly electionTimeoutMinMs: number; readonly electionTimeoutMaxMs: number };
}

/** The paper's Raft on a network without loss. */
const PLAIN = { loss: 0, preVote: false, checkQuorum: false };

export const PRESETS: readonly Preset[] = [
  {
    id: 'raft-paper',
    name: 'Raft paper',
    about:
      'The paper’s 150–300 ms with 15 ms added to every link, so that about one crash in twenty causes a split vote.',
    change: {
      electionTimeoutMinMs: 150,
      electionTimeoutMaxMs: 300,
      heartbeatMs: 75,
      latency: { kind: 'fixed', ms: 15 },
      ...PLAIN,
    },
  },
  {
    id: 'narrow',
    name: 'Narrow range',
    about:
      'A range only 5 ms wide, at 0.5 ms latency: the split-vote rate of the paper’s range at 15 ms, with less waiting. It is fragile, because slow writes would split many votes.',
    change: {
      electionTimeoutMinMs: 150,
      electionTimeoutMaxMs: 155,
      heartbeatMs: 75,
      latency: { kind: 'fixed', ms: 0.5 },
      ...PLAIN,
    },
  },
  {
    id: 'lan',
    name: 'One data centre',
    about:
      'With about 0.5 ms between servers, timeouts can shrink to 90–180 ms. Frequent heartbeats let the leader survive a short stall.',
    change: {
      electionTimeoutMinMs: 90,
      electionTimeoutMaxMs: 180,
      heartbeatMs: 15,
      latency: { kind: 'lognormal', medianMs: 0.5, sigma: 0.3 },
      ...PLAIN,
    },
  },
  {
    id: 'wan',
    name: 'Across regions',
    about:
      'The wide-area setting of Ongaro’s thesis: 30–40 ms one way and timeouts of 300–600 ms, a range about nine times the latency.',
    change: {
      electionTimeoutMinMs: 300,
      electionTimeoutMaxMs: 600,
      heartbeatMs: 150,
      latency: { kind: 'uniform', minMs: 30, maxMs: 40 },
      ...PLAIN,
    },
  },
  {
    id: 'localhost',
    name: 'Plain localhost',
    about:
      'No added latency. Loopback takes about 0.05 ms, for which theory predicts less than one split vote per million elections; any more come from this machine’s disk and CPU.',
    change: {
      electionTimeoutMinMs: 150,
      electionTimeoutMaxMs: 300,
      heartbeatMs: 75,
      latency: NO_DELAY,
      ...PLAIN,
    },
  },
];

/** Presets with each known system's default timing. They leave the cluster's link delays and loss unchanged. */
export const SYSTEM_PRESETS: readonly Preset[] = Object.values(SYSTEMS).map(
  ({ id, name, about, installed }) => ({
    id,
    name,
    about: `Defaults: ${installed.inShort}. ${about}`,
    change: installed.timing,
  }),
);
