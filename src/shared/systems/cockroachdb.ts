import { exactly } from './elections';
import { namesOfLimit } from './otherKeys';
import { defineSystem, notValidated, type SystemDefinition } from './system';
import { modelledSince, versionIn } from './version';

/** Default COCKROACH_STORE_LIVENESS_SUPPORT_EXPIRY_INTERVAL: how often a store checks for expired support. */
const EXPIRY_INTERVAL_MS = 100;
/** Minimum number of heartbeats per store liveness support duration, as in CockroachDB's defaults. */
const FEWEST_HEARTBEATS = 3;
/** CockroachDB's default election jitter, in ticks. */
const JITTER_TICKS = 4;
/**
 * The --max-offset flag. A lease stops serving this long before its support ends, and CockroachDB does not check that
 * any usable time remains.
 */
const MAX_OFFSET = { key: 'max-offset', defaultMs: 500 };
/** Minimum number of heartbeats in the time for which a lease serves requests, so that one may be missed. */
const FEWEST_USABLE_HEARTBEATS = 2;
/** The shortest support duration in CockroachDB’s guide, which limits --max-offset to half of the duration. */
const SHORTEST_SUPPORT_MS = 1000;
const LARGEST_OFFSET_SHARE = 0.5;

interface CockroachKeys {
  /** How long a store supports its leaders after a heartbeat. */
  readonly supportMs: number;
  /** Interval between store liveness heartbeats. */
  readonly heartbeatMs: number;
  readonly tickMs: number;
  /** Width of the random election delay, in ticks. */
  readonly jitterTicks: number;
}

/**
 * Model of CockroachDB with leader leases (25.2 and later). Stores exchange liveness heartbeats, and a follower waits
 * as long as its store supports the leader's. It then campaigns after a random number of ticks, skipping Raft's own
 * election timeout.
 */
export const cockroachdb = defineSystem<CockroachKeys>({
  id: 'cockroachdb',
  name: 'CockroachDB',
  about:
    'Since 25.2, a follower supports its leader’s store for 3 s after a heartbeat, then waits a random number of ticks.',
  sources: [
    'cockroachdb/cockroach pkg/base/config.go (defaultStoreLiveness…, defaultRaftTickInterval, …ElectionTimeoutJitterTicks)',
    'cockroachdb/cockroach guide “Leader Lease Interval & Failover” (deFortify skips the election timeout; votes are refused while the leader is supported; constraints between the options)',
    'cockroachdb/cockroach pkg/kv/kvserver/leases/status.go (a lease is unusable for the last --max-offset)',
    'cockroachdb/cockroach pull requests 91947 (2 s) and 142361 (the range width as an option)',
    'cockroachdb/cockroach pkg/kv/kvserver/storeliveness/support_manager.go (startLoop, handleMessages)',
  ],
  validation: notValidated('CockroachDB'),
  slowDisk:
    'The loop that sends store liveness heartbeats also syncs to disk, so a slow sync acts as a pause.',
  needs:
    'a support duration above the store liveness heartbeat plus --max-offset, a tick interval, and at least one jitter tick',
  names: { [MAX_OFFSET.key]: namesOfLimit(MAX_OFFSET.key) },
  place: 'the environment of every node’s process',
  rollout: 'Drain and restart one node at a time (cockroach node drain).',
  defaultKeys: { supportMs: 3000, heartbeatMs: 1000, tickMs: 500, jitterTicks: 4 },
  elections({ supportMs, heartbeatMs, tickMs, jitterTicks }) {
    const supportedMs = supportMs + EXPIRY_INTERVAL_MS / 2;
    const jitterMs = jitterTicks * tickMs;
    return {
      heartbeatMs,
      hasFailureDetector: true,
      follower: { kind: 'timer', minMs: supportedMs, maxMs: supportedMs + jitterMs },
      candidate: { kind: 'timer', minMs: jitterMs, maxMs: 2 * jitterMs },
      refuses: exactly(supportedMs),
      preVote: true,
      diskStallsLeader: true,
      retransmits: true,
      stepsDown: exactly(supportMs),
    };
  },
  ...withMaxOffset(undefined),
  text: ({ supportMs, heartbeatMs, tickMs, jitterTicks }) =>
    [
      `COCKROACH_STORE_LIVENESS_SUPPORT_DURATION=${supportMs}ms`,
      `COCKROACH_RAFT_FORTIFICATION_GRACE_PERIOD=${supportMs}ms`,
      `COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL=${heartbeatMs}ms`,
      `COCKROACH_RAFT_TICK_INTERVAL=${tickMs}ms`,
      `COCKROACH_RAFT_ELECTION_TIMEOUT_JITTER_TICKS=${jitterTicks}`,
    ].join('\n'),
  variant: (given) => ({
    ...withMaxOffset(given.find(MAX_OFFSET.key)),
    origin: [modelledSince('CockroachDB', [25, 2], versionIn(given, 'cockroach(?:db)?'))],
  }),
  inShort: ({ supportMs, heartbeatMs, tickMs, jitterTicks }, mark) =>
    [
      `store support ${supportMs} ms${mark('COCKROACH_STORE_LIVENESS_SUPPORT_DURATION')}`,
      `heartbeat ${heartbeatMs} ms${mark('COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL')}`,
      `${jitterTicks} jitter ticks${mark('COCKROACH_RAFT_ELECTION_TIMEOUT_JITTER_TICKS')} of ${tickMs} ms${mark('COCKROACH_RAFT_TICK_INTERVAL')}`,
    ].join(', '),
  derived: ({ supportMs }) => `grace period ${supportMs} ms`,
  notes: [
    'This applies to 25.2 and later, which have leader leases. Earlier versions used Raft’s own election timeout, and clients also waited for a 6 s lease.',
    'These variables are meant for CockroachDB’s developers: test before relying on them, and use the same values on every node.',
    'The fortification grace period is the minimum validity of a new leader’s lease. It is set to the support duration, as CockroachDB’s guide advises.',
    `A lease stops serving requests --max-offset (default ${MAX_OFFSET.defaultMs} ms) before its support ends. A recommended support is therefore at least ${SHORTEST_SUPPORT_MS} ms, and outlasts that offset by ${FEWEST_USABLE_HEARTBEATS} heartbeats.`,
  ],
});

/**
 * Returns the parts of the CockroachDB definition that depend on --max-offset.
 *
 * @param shownOffsetMs the flag's value, or undefined if the configuration text does not show it (the flag is set
 * separately from the environment variables)
 */
function withMaxOffset(
  shownOffsetMs: number | undefined,
): Pick<SystemDefinition<CockroachKeys>, 'nearest' | 'parse' | 'reliesOn'> {
  const offsetMs = shownOffsetMs ?? MAX_OFFSET.defaultMs;
  const shortestMs = Math.max(SHORTEST_SUPPORT_MS, offsetMs / LARGEST_OFFSET_SHARE);
  return {
    nearest({ timeoutMs, widthMs, heartbeatMs }) {
      const supportMs = roundedUp(Math.max(shortestMs, timeoutMs - EXPIRY_INTERVAL_MS / 2));
      // If the support duration is raised to its minimum, scale the heartbeat and tick too, to avoid 1 ms ticks.
      const stretch = Math.max(1, (shortestMs + EXPIRY_INTERVAL_MS / 2) / timeoutMs);
      const longestHeartbeatMs = Math.min(
        supportMs / FEWEST_HEARTBEATS,
        (supportMs - offsetMs) / FEWEST_USABLE_HEARTBEATS,
      );
      return {
        supportMs,
        heartbeatMs: Math.max(1, Math.floor(Math.min(stretch * heartbeatMs, longestHeartbeatMs))),
        tickMs: Math.max(1, Math.round((stretch * widthMs) / JITTER_TICKS)),
        jitterTicks: JITTER_TICKS,
      };
    },
    parse(numberAt) {
      const keys = {
        supportMs: numberAt('COCKROACH_STORE_LIVENESS_SUPPORT_DURATION', 3000),
        heartbeatMs: numberAt('COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL', 1000),
        tickMs: numberAt('COCKROACH_RAFT_TICK_INTERVAL', 500),
        jitterTicks: numberAt('COCKROACH_RAFT_ELECTION_TIMEOUT_JITTER_TICKS', 4),
      };
      const taken =
        keys.heartbeatMs > 0 &&
        keys.supportMs > keys.heartbeatMs + (shownOffsetMs ?? 0) &&
        keys.tickMs > 0 &&
        keys.jitterTicks > 0;
      return taken ? keys : null;
    },
    reliesOn: ({ supportMs, heartbeatMs }) =>
      supportMs - heartbeatMs <= offsetMs
        ? `With these values, leases stay usable only if --max-offset is below ${supportMs - heartbeatMs} ms (default ${MAX_OFFSET.defaultMs} ms).`
        : null,
  };
}

/** Rounds up to two significant digits, in whole milliseconds. */
function roundedUp(ms: number): number {
  const step = 10 ** Math.floor(Math.log10(Math.max(10, ms)) - 1);
  return Math.ceil(ms / step) * step;
}
