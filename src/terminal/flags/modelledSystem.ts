import { LabError } from '../../shared/basics/errors';
import { durationMs } from '../../shared/basics/quantity';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { SYSTEMS, type SystemId } from '../../shared/systems';
import { configuredTimeoutMs, waitQuantile } from '../../shared/systems/elections';
import { SYSTEM_NODES } from '../../shared/systems/measured';
import type { SystemSetting } from '../../shared/systems/system';
import type { Values } from '../commandLine/flag';
import { typedName } from '../commandLine/words';
import { note } from '../io/output';
import { CLUSTER_FLAGS } from './cluster';
import { clusterOf } from './experiment';
import { SWITCHES } from '../../shared/settings/settings';
import { requireSwitch } from './systemSwitches';

/** This file reads the cluster flags for a system that Raft Lab models but cannot run, such as Vault. */

const NETWORK_FLAGS = ['nodes', 'latency', 'jitter', 'places', 'loss'];
const TIMING_FLAGS = ['electionTimeout', 'heartbeat'];
const MODELLED_FLAGS = [...NETWORK_FLAGS, ...TIMING_FLAGS, ...SWITCHES];

/**
 * Returns the cluster settings of a modelled system: its defaults, or the supported setting closest to
 * `--election-timeout` and `--heartbeat`.
 *
 * @throws LabError `bad-argument` for a flag that the system's model does not support
 */
export function modelledCluster(
  system: SystemId,
  flags: Values<typeof CLUSTER_FLAGS>,
  typed: readonly string[],
): { readonly setting: SystemSetting; readonly settings: ClusterSettings } {
  const stranger = typed.find((key) => key in CLUSTER_FLAGS && !MODELLED_FLAGS.includes(key));
  if (stranger !== undefined) {
    throw new LabError(
      'bad-argument',
      `${typedName(stranger)} is not part of the model of ${SYSTEMS[system].name}. ${insteadOf(stranger, system)}`,
    );
  }
  const setting = settingOf(system, flags);
  const network = clusterOf({
    ...flags,
    nodes: flags.nodes ?? (flags.places === undefined ? String(SYSTEM_NODES) : undefined),
    electionTimeout: undefined,
    heartbeat: undefined,
  });
  for (const key of SWITCHES) if (typed.includes(key)) requireSwitch(system, key, network[key]);
  return { setting, settings: { ...network, ...setting.timing } };
}

function insteadOf(key: string, system: SystemId): string {
  const advise = `raft-lab advise --for ${system}`;
  if (key === 'durability') return `For the effect of the disk, run ${advise} --persist MS.`;
  const onBuiltIn = `To see its effect on the built-in nodes, run raft-lab measure ${typedName(key)}.`;
  return key === 'load' ? `${onBuiltIn} For the rate of log syncs, use --write-rate N.` : onBuiltIn;
}

function settingOf(
  id: SystemId,
  { electionTimeout, heartbeat }: Values<typeof CLUSTER_FLAGS>,
): SystemSetting {
  const system = SYSTEMS[id];
  if (electionTimeout === undefined && heartbeat === undefined) return system.installed;
  const usual = system.installed.elections;
  const timeoutMs = msIn('electionTimeout', electionTimeout) ?? configuredTimeoutMs(usual);
  const scale = timeoutMs / configuredTimeoutMs(usual);
  const heartbeatMs = msIn('heartbeat', heartbeat) ?? scale * usual.heartbeatMs;
  const [shortestMs = 0, longestMs = 0] = [0, 1].map((u) => scale * waitQuantile(usual.follower, u));
  const setting = system.nearest({ timeoutMs: shortestMs, heartbeatMs, widthMs: longestMs - shortestMs });
  const isExact =
    configuredTimeoutMs(setting.elections) === timeoutMs &&
    (heartbeat === undefined || setting.elections.heartbeatMs === heartbeatMs);
  if (!isExact)
    note(`${system.name} has no setting with exactly this timing. The nearest is used: ${setting.inShort}.`);
  return setting;
}

function msIn(key: string, text: string | undefined): number | undefined {
  const ms = text === undefined ? undefined : durationMs(text);
  if (ms !== null && ms !== 0) return ms;
  throw new LabError(
    'bad-argument',
    `${typedName(key)} must be one positive number of ms with this --system; got "${text ?? ''}".`,
  );
}
