import { LabError } from '../../shared/basics/errors';
import { rangeInWords } from '../../shared/basics/format';
import { nodeLetter, serverIds } from '../../shared/basics/ids';
import { withNodeTimeouts } from '../../shared/cluster/nodeTimeouts';
import type { ClusterSettings, NodeTimeout, TimeoutRange, Timing } from '../../shared/cluster/settings';
import { measuredSystemSchema } from '../../shared/cluster/wantedCluster';
import { SYSTEMS, type SystemId } from '../../shared/systems';
import { configuredTimeoutMs, waitQuantile, type ElectionRules } from '../../shared/systems/elections';
import { systemSetting } from '../../shared/systems/measured';
import type { SystemSetting } from '../../shared/systems/system';
import { note } from '../io/output';

/** This file reads `--node-timeout` for a prediction of another system. */

/** The systems that keep one election timeout for the whole cluster, so that no member can differ. */
const CLUSTER_WIDE: readonly SystemId[] = ['cockroachdb', 'ovsdb', 'redpanda'];
/** A typed maximum may differ by this share from the one that a system derives, which is often a tick short of round. */
const TOLERANCE = 0.11;

export interface SystemCluster {
  readonly setting: SystemSetting;
  readonly settings: ClusterSettings;
}

/** Returns why a system's model takes no timeout per member, or null if it does. */
export function whyNoMemberTimeouts(id: SystemId): string | null {
  const { name, installed } = SYSTEMS[id];
  if (CLUSTER_WIDE.includes(id)) return `${name} has one election timeout for the whole cluster`;
  return installed.elections.refuses === null ? `the model of ${name} has one timeout for all members` : null;
}

/**
 * Gives some members their own timeout.
 *
 * @param own a range without width stands for the system's one number
 * @throws LabError `bad-argument` if the system rejects a timeout, or derives another maximum from it
 */
export function withMemberTimeouts(
  id: SystemId,
  cluster: SystemCluster,
  own: readonly NodeTimeout[],
): SystemCluster {
  const { setting, settings } = cluster;
  const members = own.map(({ node, range }) => ({ node, ...memberSetting(id, cluster, { node, range }) }));
  const ofNodes = serverIds(settings.nodes).map((node) => {
    const { elections } = members.find((member) => member.node === node) ?? setting;
    return { ...elections, preVote: setting.elections.preVote };
  });
  const inShort = [
    setting.inShort,
    ...members.map((member) => `${nodeLetter(member.node)}: ${member.inShort}`),
  ];
  return {
    setting: { ...setting, inShort: inShort.join('; '), elections: { ...setting.elections, ofNodes } },
    settings: withNodeTimeouts(
      settings,
      members.map(({ node, elections }) => ({ node, range: rangeOf(elections) })),
    ),
  };
}

function rangeOf(rules: ElectionRules): TimeoutRange {
  return { minMs: configuredTimeoutMs(rules), maxMs: waitQuantile(rules.follower, 1) };
}

function memberSetting(id: SystemId, cluster: SystemCluster, { node, range }: NodeTimeout): SystemSetting {
  const { name } = SYSTEMS[id];
  const setting = nearestSetting(id, cluster, range);
  const taken = rangeOf(setting.elections);
  const refuse = (why: string): LabError =>
    new LabError('bad-argument', `--node-timeout for ${nodeLetter(node)}: ${why}`);
  if (Math.abs(taken.minMs / range.minMs - 1) > TOLERANCE)
    throw refuse(
      `${name} cannot be set to ${range.minMs} ms here. It needs ${SYSTEMS[id].needs ?? 'nothing'}.`,
    );
  if (range.maxMs > range.minMs && Math.abs(taken.maxMs / range.maxMs - 1) > TOLERANCE) {
    throw refuse(
      `${name} derives the maximum from the minimum. It would be ${rangeInWords(taken)}, not ${rangeInWords(range)}. Write ${nodeLetter(node)}=${range.minMs}.`,
    );
  }
  if (taken.minMs !== range.minMs)
    note(
      `${name} has no timeout of exactly ${range.minMs} ms here, so ${nodeLetter(node)} has ${rangeInWords(taken)}.`,
    );
  return setting;
}

function nearestSetting(
  id: SystemId,
  { setting, settings }: SystemCluster,
  range: TimeoutRange,
): SystemSetting {
  const measured = measuredSystemSchema.safeParse(id).data;
  if (measured !== undefined) {
    const read = systemSetting(measured, { ...settings, electionTimeoutMinMs: range.minMs });
    if ('problem' in read) throw new LabError('bad-argument', `--node-timeout: ${read.problem}`);
    return read;
  }
  const { follower, heartbeatMs } = setting.elections;
  const usual = rangeOf(setting.elections);
  const maxMs = range.maxMs > range.minMs ? range.maxMs : (range.minMs * usual.maxMs) / usual.minMs;
  // A wait in ticks can end one tick early, and `nearest` takes the shortest wait.
  const timeoutMs = range.minMs - (usual.minMs - waitQuantile(follower, 0));
  const hasOwnHeartbeat = follower.kind === 'ticks';
  return SYSTEMS[id].nearest({
    timeoutMs,
    widthMs: maxMs - range.minMs,
    heartbeatMs: hasOwnHeartbeat ? heartbeatMs : (heartbeatMs * range.minMs) / usual.minMs,
  });
}

/** Returns the flags that give the built-in nodes a system's timing, with each of its election options that is on. */
export function builtInWords(timing: Timing): string[] {
  const ms = (value: number): string => String(Number(value.toPrecision(6)));
  return [
    ...['--election-timeout', `${ms(timing.electionTimeoutMinMs)}-${ms(timing.electionTimeoutMaxMs)}`],
    ...['--heartbeat', ms(timing.heartbeatMs)],
    ...(timing.preVote ? ['--pre-vote'] : []),
    ...(timing.checkQuorum ? ['--check-quorum'] : []),
  ];
}
