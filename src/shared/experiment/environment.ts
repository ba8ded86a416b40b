import { z } from 'zod';
import { stallRateSchema, writeRateSchema } from '../cluster/machineSettings';
import { distributionSchema, isNone, NO_DELAY } from '../delays/distribution';
import { MAX_NODES } from '../basics/ids';
import { lossBurstsSchema } from '../cluster/lossBursts';

/**
 * Delays and imperfections of the simulated machine and network. Real nodes support only slower writes (`persist`),
 * loss bursts (`lossBursts`) and unequal logs (`extraEntries`).
 */
export const environmentSchema = z.strictObject({
  /** The network's base one-way delay, added to the cluster's `latency` setting. */
  ownLatency: z._default(distributionSchema, NO_DELAY),
  /**
   * Process wake-up delay between a message's arrival and its handling. Timers wait too, so a message that arrives
   * before a deadline is handled first.
   */
  reaction: z._default(distributionSchema, NO_DELAY),
  /**
   * The time of a durable write. Term, vote and log entries are written before the messages that depend on them are
   * sent (§5.1). On real nodes a write takes at least this long.
   */
  persist: z._default(distributionSchema, NO_DELAY),
  timerNoise: z._default(distributionSchema, NO_DELAY),
  /**
   * Interval between timer ticks, ms: a timer waits for the next tick. 0 means exact. Coarse ticks cause split votes.
   */
  timerQuantumMs: z.number().min(0).max(1000).default(0),
  /**
   * Whether timer ticks coincide on all servers (`shared`) or not (`own`). A number means shared ticks that start this
   * many ms into each trial.
   */
  timerPhase: z.union([z.enum(['shared', 'own']), z.number().min(0).max(1000)]).default('shared'),
  /** Maximum clock drift in parts per million. Each server's drift is drawn uniformly from ± this value. */
  clockDriftPpm: z.number().min(0).max(100_000).default(0),
  /** Bursts of packet loss in addition to the cluster's constant loss. Null for none. */
  lossBursts: z.nullable(lossBurstsSchema).default(null),
  /**
   * Number of extra uncommitted entries in each server's log, starting with server 1, the old leader. Missing numbers
   * are 0. Applies only to leader crashes without clients or a fault schedule, and to simulated cold starts. On real
   * nodes the first number is the old leader's, whichever node that is, and must be the largest because followers get
   * their entries from the leader.
   */
  extraEntries: z.array(z.int().min(0).max(1000)).max(MAX_NODES).default([]),
});
export type Environment = z.infer<typeof environmentSchema>;

/**
 * An experiment's environment, with the stalls and the write rate by which its timeouts are judged. No engine applies
 * these three, and each is assumed if omitted.
 */
export const statedEnvironmentSchema = environmentSchema.extend({
  /** How long a whole node pauses. */
  stall: z.optional(distributionSchema),
  /** Stalls per node per day. */
  stallsPerDay: z.optional(stallRateSchema),
  /** Durable writes per second on each node. See `describeCluster` for the default. */
  writesPerSecond: z.optional(writeRateSchema),
});
export type StatedEnvironment = z.infer<typeof statedEnvironmentSchema>;

/** The default environment: no added delay, instant writes, exact timers and equal logs. */
export const IDEAL: Environment = environmentSchema.parse({});

/** Whether real nodes support this environment, which means that it uses no simulation-only setting. */
export function suitsProcesses({
  ownLatency,
  reaction,
  timerNoise,
  timerQuantumMs,
  clockDriftPpm,
}: Environment): boolean {
  return (
    isNone(ownLatency) &&
    isNone(reaction) &&
    isNone(timerNoise) &&
    timerQuantumMs === 0 &&
    clockDriftPpm === 0
  );
}
