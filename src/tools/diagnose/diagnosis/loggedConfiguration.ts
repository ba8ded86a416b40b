import { unreachable } from '../../../shared/basics/errors';
import type { Findings } from '../../../shared/diagnosis/findings';
import { SYSTEMS } from '../../../shared/systems';
import { configuredTimeoutMs, waitQuantile } from '../../../shared/systems/elections';
import { LEASE_MS, TIMEOUT_MS } from '../../../shared/systems/multiplier';
import type { SystemSetting } from '../../../shared/systems/system';
import { offersPreVote, TRAITS } from '../systemTraits';

/** The system and the settings found in its logs, from which a configuration for the advisor is built. */

interface Logged {
  readonly system: Findings['system'];
  readonly settings: Omit<Findings['settings'], 'evidence'>;
}

/** Returns a configuration comment naming the version, from which parsers infer PreVote; "" if unknown or unneeded. */
export function versionComment({ system, version, isPd }: Findings): string {
  if (isPd === true) return '# pd-server';
  const release = /^v?(\d{1,2}\.\d+)/.exec(version ?? '')?.[1];
  if (release === undefined || !offersPreVote(system)) return '';
  if (system === 'k3s') return `# ${release.startsWith('1.') ? 'k3s' : 'etcd'} ${release}`;
  return `# ${SYSTEMS[system].name} ${release}`;
}

export function loggedConfiguration(findings: Logged): string {
  const keys = Object.entries(loggedKeys(findings)).filter(([, value]) => value !== undefined);
  return keys.map(([key, value]) => `${key}=${String(value)}`).join('\n');
}

function loggedKeys(findings: Logged): Record<string, string | number | boolean | undefined> {
  const { heartbeatMs, leaseMs = LEASE_MS, preVote } = findings.settings;
  const timeoutMs = loggedTimeoutMs(findings);
  const multiplier = timeoutMs === undefined ? undefined : timeoutMs / TIMEOUT_MS;
  const isDisabled = preVote === undefined ? undefined : !preVote;
  switch (findings.system) {
    case 'etcd':
    case 'k3s':
      return { '--heartbeat-interval': heartbeatMs, '--election-timeout': timeoutMs, '--pre-vote': preVote };
    case 'consul':
      return { raft_multiplier: multiplier, raft_prevote_disabled: isDisabled };
    case 'nomad':
      return { raft_multiplier: multiplier };
    case 'vault':
      return { performance_multiplier: multiplier };
    case 'hashicorp-raft': {
      const timeout = timeoutMs === undefined ? undefined : `${timeoutMs}ms`;
      const lease = leaseMs === LEASE_MS ? undefined : `${leaseMs}ms`;
      return {
        HeartbeatTimeout: timeout,
        ElectionTimeout: timeout,
        LeaderLeaseTimeout: lease,
        PreVoteDisabled: isDisabled,
      };
    }
    case 'ovsdb':
      return { 'election-timer': timeoutMs };
    case 'nats':
      return {};
    default:
      return unreachable(findings.system);
  }
}

export function loggedTimeoutMs({ settings: { multiplier, electionTimeoutMs } }: Logged): number | undefined {
  return multiplier === undefined ? electionTimeoutMs : multiplier * TIMEOUT_MS;
}

/**
 * Whether `setting` has the election timeout and heartbeat interval that the logs state.
 *
 * @param logged the setting parsed from `loggedConfiguration`
 */
export function agreesWithLogs(setting: SystemSetting, logged: SystemSetting, findings: Findings): boolean {
  const { elections } = setting;
  return (
    contradiction(setting, findings.settings) === null &&
    (loggedTimeoutMs(findings) === undefined ||
      configuredTimeoutMs(elections) === configuredTimeoutMs(logged.elections)) &&
    (findings.settings.heartbeatMs === undefined || elections.heartbeatMs === logged.elections.heartbeatMs)
  );
}

/** Election timeout in heartbeat intervals, in the defaults of etcd and most of its distributions. */
const USUAL_TICKS = 10;
/** Factor by which tick rounding or a delayed log line can overstate a measured wait. */
const WAIT_ERROR = 1.1;
const LONGEST_ASSUMED_MS = 50_000;

/**
 * Returns the timing to assume if the logs state no timeout but contradict the defaults, otherwise null. Picks a long
 * timeout from the possible range, so that advice based on it does not shorten the real one.
 */
export function impliedTiming(
  findings: Findings,
  defaults: SystemSetting,
): { readonly settings: Logged['settings']; readonly why: string } | null {
  const { system, settings } = findings;
  const { heartbeatMs, shortestWaitMs = 0, timeoutAtLeastMs = 0, timeoutAtMostMs = Infinity } = settings;
  const { hasFixedTimeouts, hasLease, runsEtcd } = TRAITS[system];
  if (loggedTimeoutMs(findings) !== undefined || hasFixedTimeouts) return null;
  const isRetimed = heartbeatMs !== undefined && heartbeatMs !== defaults.elections.heartbeatMs;
  const why = isRetimed
    ? `heartbeats every ${heartbeatMs} ms`
    : (contradiction(defaults, settings) ??
      (shortestWaitMs > WAIT_ERROR * waitQuantile(defaults.elections.follower, 1)
        ? `no election timeout sooner than after ${Math.round(shortestWaitMs)} ms`
        : null));
  if (why === null) return null;
  const waitMs = 1000 * Math.floor((WAIT_ERROR * shortestWaitMs) / 1000);
  const likelyMs = Math.max(
    USUAL_TICKS * (heartbeatMs ?? 0),
    waitMs,
    ((settings.leaseMs ?? 0) * TIMEOUT_MS) / LEASE_MS,
    1000 * Math.ceil(timeoutAtLeastMs / 1000),
  );
  const isBounded = !isRetimed && timeoutAtMostMs < Infinity;
  const ms = Math.min(
    hasLease ? 10 * TIMEOUT_MS : LONGEST_ASSUMED_MS,
    timeoutAtMostMs,
    isBounded ? Infinity : likelyMs,
  );
  const stepMs = heartbeatMs ?? (ms < 1000 ? 100 : 1000);
  const electionTimeoutMs = stepMs * Math.floor(ms / stepMs);
  const heartbeat = runsEtcd && { heartbeatMs: heartbeatMs ?? electionTimeoutMs / USUAL_TICKS };
  return { settings: { ...settings, electionTimeoutMs, ...heartbeat }, why };
}

/** Describes the bound from the logs that the setting's election timeout violates, or returns null if there is none. */
export function contradiction({ elections }: SystemSetting, settings: Logged['settings']): string | null {
  const { timeoutAtLeastMs = 0, timeoutAtMostMs = Infinity } = settings;
  const timeoutMs = configuredTimeoutMs(elections);
  if (timeoutMs > timeoutAtMostMs) return `a timeout of at most ${timeoutAtMostMs} ms`;
  return timeoutMs < timeoutAtLeastMs ? `a timeout of at least ${timeoutAtLeastMs} ms` : null;
}
