import type { MeasuredStalls } from './measuredStalls';

/** The delays that a machine added during a run: medians in ms, null where unknown, and distributions. */
export interface MachineDelays {
  /** Median time from a leader's AppendEntries to the reply, including the configured latency. Null if unknown. */
  readonly roundTripMs: number | null;
  /** 99th percentile of the round-trip time. Set only for the live cluster; null with too few samples. */
  readonly roundTripP99Ms?: number | null;
  readonly persistMs: number | null;
  /** Evenly spaced quantiles of durable write times, ms, ascending. Undefined in a simulation. */
  readonly persistSpreadMs?: readonly number[] | undefined;
  /** Evenly spaced quantiles of the time from the Raft core's decision to send RequestVote until the OS has it, ms. */
  readonly requestSpreadMs?: readonly number[] | undefined;
  /**
   * Evenly spaced quantiles of the time from the end of the link delay until a RequestVote or its reply is handled, ms.
   * Processes are awake during an election, so this is less than half a heartbeat's round trip. Empty with too few
   * votes; undefined in a simulation.
   */
  readonly voteDelaySpreadMs?: readonly number[] | undefined;
  /** Measured leader stalls. Set only for the live cluster's built-in nodes, once a heartbeat has been timed. */
  readonly stalls?: MeasuredStalls | undefined;
  /** Number of samples of each kind, excluding start-up. Set only for the live cluster. */
  readonly samples?: { readonly roundTrips: number; readonly writes: number; readonly votes: number };
}

/** Lists the measured median delays that a prediction uses, as [label, ms] pairs. */
export function machineFacts(machine: MachineDelays): readonly (readonly [what: string, ms: number])[] {
  const { roundTripMs, persistMs, requestSpreadMs = [], voteDelaySpreadMs = [] } = machine;
  const requestMs = middleOf(requestSpreadMs);
  const voteMs = middleOf(voteDelaySpreadMs);
  const known = (what: string, ms: number | null) => (ms === null ? [] : [[what, ms] as const]);
  return [
    ...known('request sent in', requestMs),
    ...known('vote handled in', voteMs),
    ...known('round trip', requestMs === null || voteMs === null ? roundTripMs : null),
    ...known('write', persistMs),
  ];
}

function middleOf(spreadMs: readonly number[]): number | null {
  return spreadMs[Math.floor(spreadMs.length / 2)] ?? null;
}
