import type { MeasuredStalls } from './measuredStalls';

/** The delays that a machine added during a run: medians in ms, null where unknown, and distributions. */
export interface MachineDelays {
  /** AppendEntries to reply as the leader sees it, the latency in the settings included. */
  readonly roundTripMs: number | null;
  /** Of the live cluster only; null with too few round trips. */
  readonly roundTripP99Ms?: number | null;
  readonly persistMs: number | null;
  /** Durable writes at evenly spaced ranks, ascending, ms; absent in old runs. */
  readonly persistSpreadMs?: readonly number[] | undefined;
  /** From the core's decision until a request for votes was with the operating system, as `persistSpreadMs`. */
  readonly requestSpreadMs?: readonly number[] | undefined;
  /**
   * From the end of the link's delay until a request for votes, or a vote, was handled, as `persistSpreadMs`. Processes
   * are awake during an election, so this is shorter than half of a heartbeat's round trip. Empty with too few votes;
   * absent in old runs.
   */
  readonly voteDelaySpreadMs?: readonly number[] | undefined;
  /** Of the live cluster's built-in nodes only; absent until a heartbeat has been timed. */
  readonly stalls?: MeasuredStalls | undefined;
  /** How many values were measured, those during start-up not counted. Of the live cluster only. */
  readonly samples?: { readonly roundTrips: number; readonly writes: number; readonly votes: number };
}

/** The medians that a prediction uses: the name of each, and ms. */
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
