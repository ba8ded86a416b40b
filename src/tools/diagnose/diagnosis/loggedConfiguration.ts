import { unreachable } from '../../../shared/basics/errors';
import type { Findings } from '../../../shared/diagnosis/findings';
import { SYSTEMS } from '../../../shared/systems';
import { configuredTimeoutMs } from '../../../shared/systems/elections';
import { TIMEOUT_MS } from '../../../shared/systems/multiplier';
import type { SystemSetting } from '../../../shared/systems/system';
import { offersPreVote } from '../systemTraits';

/** Turns the settings in logs into the system's own configuration, which is what the advisor reads. */

interface Logged {
  readonly system: Findings['system'];
  readonly settings: Omit<Findings['settings'], 'evidence'>;
}

/** A comment that names the version, from which the readers infer PreVote. Empty where there is none to name. */
export function versionComment({ system, version }: Findings): string {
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
  const { heartbeatMs, preVote } = findings.settings;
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
      return { HeartbeatTimeout: timeout, ElectionTimeout: timeout, PreVoteDisabled: isDisabled };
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

/** Does the setting have every value that the logs state? @param logged the setting of `loggedConfiguration` */
export function agreesWithLogs(
  { elections }: SystemSetting,
  logged: SystemSetting,
  findings: Findings,
): boolean {
  const { heartbeatMs, preVote } = findings.settings;
  return (
    (loggedTimeoutMs(findings) === undefined ||
      configuredTimeoutMs(elections) === configuredTimeoutMs(logged.elections)) &&
    (heartbeatMs === undefined || elections.heartbeatMs === logged.elections.heartbeatMs) &&
    (preVote === undefined || elections.preVote === logged.elections.preVote)
  );
}
