import { shellLine } from '../../../lab/report/measureCommand';
import { LabError } from '../../../shared/basics/errors';
import { nodeTimeoutWords } from '../../../shared/cluster/nodeTimeouts';
import type { NodeTimeout } from '../../../shared/cluster/settings';
import { measuredSystemSchema } from '../../../shared/cluster/wantedCluster';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { systemSetting } from '../../../shared/systems/measured';
import type { Values } from '../../../terminal/commandLine/flag';
import { typedName } from '../../../terminal/commandLine/words';
import type { CLUSTER_FLAGS } from '../../../terminal/flags/cluster';
import { clusterOf, experimentOf } from '../../../terminal/flags/experiment';
import {
  builtInWords,
  whyNoMemberTimeouts,
  withMemberTimeouts,
  type SystemCluster,
} from '../../../terminal/flags/memberTimeouts';
import { modelledCluster } from '../../../terminal/flags/modelledSystem';
import { NODE_TIMEOUT_FLAG } from '../../../terminal/flags/nodeTimeout';
import { refuseTraits } from '../../../terminal/flags/systemSwitches';
import type { Texts } from './questionFlags';

/** This file reads the cluster of `predict --system`, and refuses what a system's model does not take. */

const BUILT_IN_ONLY = ['timerNoise', 'timerQuantum', 'timerPhase', 'candidateTimeout'];
/** The flags that a command for the built-in nodes takes from the system's setting, instead of as typed. */
const RESTATED = ['system', 'nodes', 'electionTimeout', 'heartbeat', 'preVote', 'checkQuorum', 'nodeTimeout'];

/**
 * @param texts the flags as typed, by key
 * @throws LabError `bad-argument`, with the equivalent command for the built-in nodes if only they take a flag
 */
export function systemCluster(
  id: SystemId,
  flags: Values<typeof CLUSTER_FLAGS>,
  texts: Texts,
): SystemCluster {
  refuseTraits(id, flags);
  const cluster = equalMembers(id, { ...flags, nodeTimeout: undefined }, texts);
  const own = memberTimeouts(texts.get('nodeTimeout') ?? [], cluster.settings.nodes);
  const refusal = (problem: string): LabError =>
    new LabError(
      'bad-argument',
      `${problem} The built-in nodes come closest to ${SYSTEMS[id].name} with this command: ${equivalentCommand(cluster, own, texts)}`,
    );
  const unmodelled = BUILT_IN_ONLY.find((key) => texts.has(key));
  if (unmodelled !== undefined)
    throw refusal(`${typedName(unmodelled)} applies only to the built-in nodes, not with --system.`);
  if (own.length === 0) return cluster;
  const whyNot = whyNoMemberTimeouts(id);
  if (whyNot !== null) throw refusal(`--node-timeout does not apply: ${whyNot}.`);
  return withMemberTimeouts(id, cluster, own);
}

function equalMembers(id: SystemId, flags: Values<typeof CLUSTER_FLAGS>, texts: Texts): SystemCluster {
  const system = measuredSystemSchema.safeParse(id).data;
  if (system === undefined)
    return modelledCluster(
      id,
      flags,
      [...texts.keys()].filter((key) => key !== 'nodeTimeout'),
    );
  // `clusterOf` would refuse the flags that only a measurement of this system lacks, in a measurement's words.
  const omitted = Object.fromEntries(
    [...BUILT_IN_ONLY, 'leader', 'persist', 'trials'].map((key) => [key, undefined]),
  );
  // A measurement sends commands by default, but a prediction is for an idle leader, as the advice is.
  const load = flags.load ?? (flags.clients === undefined ? '0' : undefined);
  const settings = clusterOf({ ...flags, ...omitted, load, system });
  const setting = systemSetting(system, settings);
  if ('problem' in setting) throw new LabError('bad-argument', setting.problem);
  return { setting, settings };
}

/** Reads values of `--node-timeout`, in which a single number becomes a range without width. */
function memberTimeouts(texts: readonly string[], nodes: number): readonly NodeTimeout[] {
  if (texts.length === 0) return [];
  const ranges = texts.map((text) => text.replace(/=([\d.]+ ?(?:m?s)?)$/, '=$1-$1'));
  const nodeTimeout = NODE_TIMEOUT_FLAG.read(ranges, typedName('nodeTimeout'));
  return experimentOf({ nodes: String(nodes), nodeTimeout }).conditions.nodeTimeouts;
}

function equivalentCommand(
  { setting, settings }: SystemCluster,
  own: readonly NodeTimeout[],
  texts: Texts,
): string {
  const { electionTimeoutMinMs, electionTimeoutMaxMs } = settings;
  const ranges = own.map(({ node, range: { minMs, maxMs } }) => {
    const derivedMs = Math.round((minMs * electionTimeoutMaxMs) / electionTimeoutMinMs);
    return { node, range: { minMs, maxMs: maxMs > minMs ? maxMs : derivedMs } };
  });
  const asTyped = [...texts].flatMap(([key, values]) => {
    const name = typedName(key);
    if (RESTATED.includes(key)) return [];
    return values.flatMap((value) =>
      value === 'true' ? [name] : value === 'false' ? [`${name}=false`] : [name, value],
    );
  });
  return shellLine([
    ...['raft-lab', 'predict', '--nodes', String(settings.nodes)],
    ...builtInWords(setting.timing),
    ...nodeTimeoutWords(ranges).flatMap((range) => ['--node-timeout', range]),
    ...asTyped,
  ]);
}
