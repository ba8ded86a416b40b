import { preferLeaders } from '../../../lab/predict/choice/preferLeaders';
import { crashesIfAny } from '../../../lab/predict/shownFigures';
import { firstInstability, stabilityOf } from '../../../lab/predict/choice/stability';
import { nodeTimeoutWords, preferredNodes } from '../../../shared/cluster/nodeTimeouts';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { SAME_MINIMUM, withheldVotes, withheldVotesInWords } from '../../../shared/cluster/withheldVotes';
import { asExperimentFields } from '../../../shared/experiment/liveSettings';
import { whyUnstable } from '../../../shared/predict/failureCase';
import type { PredictQuestion } from '../../../shared/predict/prediction';
import { ruledOutInWords } from '../../../shared/predict/unstatedTraits';
import { whoWins } from '../../../shared/results/whoWins';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { configuredTimeoutMs, type ElectionRules } from '../../../shared/systems/elections';

const SAME_TIMEOUT = 'Give every member the same timeout.';
const ETCD_TOOLS =
  'To choose the leader, use etcdctl move-leader; a member that must never lead can be a learner.';

/**
 * Returns the warning of `predict` on votes that a member's minimum withholds, and then its remedy; empty if none are.
 *
 * @param rules the election rules of the system `id`
 */
export function withheldIn(
  question: PredictQuestion,
  id: SystemId | undefined,
  rules: ElectionRules | undefined,
): string[] {
  const settings = {
    ...question.cluster,
    ...(rules && { electionTimeoutMinMs: configuredTimeoutMs(rules) }),
  };
  const withheld = withheldVotes(settings, settings.down);
  if (withheld === null) return [];
  const problem = withheldVotesInWords(withheld, settings, { system: id && SYSTEMS[id].name });
  if (id === undefined) return [problem, `${SAME_MINIMUM} ${workingRanges(question)}`.trim()];
  return [problem, id === 'etcd' || id === 'k3s' ? `${SAME_TIMEOUT} ${ETCD_TOOLS}` : SAME_TIMEOUT];
}

/**
 * Returns the warning of `predict` on timeouts that are unstable in a failure case, for answers without a
 * recommendation, and then ranges per node that hold; empty if there is no such case.
 *
 * @param rules the least stable rules of another system
 */
export function instabilityWarnings(question: PredictQuestion, rules: ElectionRules | undefined): string[] {
  const instability = firstInstability(question.cluster, rules);
  if (instability === undefined) return [];
  const problem = `These timeouts are predicted not to keep a stable leader: ${whyUnstable(instability, 'they')}.`;
  const traits = instability.traits && stabilityOf(question.cluster).traits;
  return [
    problem,
    traits === undefined ? '' : `They are stable ${ruledOutInWords(traits)}.`,
    rules === undefined ? workingRanges(question) : '',
  ].filter((sentence) => sentence !== '');
}

/** Names flags that keep the preference of these ranges, with the share that they reach; '' without a simulation. */
function workingRanges({ cluster, elections, seed }: PredictQuestion): string {
  const { down } = cluster;
  const preferred = preferredNodes(cluster).filter((node) => !down.includes(node));
  if (elections === 0 || preferred.length === 0) return '';
  const settings = preferLeaders(cluster, preferred);
  const crashes = crashesIfAny(settings, { elections, seed });
  const subject = { kind: 'leader-crash', ...asExperimentFields(settings, { down }) } as const;
  const share = crashes && whoWins(subject, crashes.summary, { isPredicted: true })?.preference;
  return share ? `With ${flagsOf(settings)}, ${share}.` : '';
}

function flagsOf({
  electionTimeoutMinMs,
  electionTimeoutMaxMs,
  heartbeatMs,
  nodeTimeouts,
}: ClusterSettings): string {
  const own = nodeTimeoutWords(nodeTimeouts ?? []).map((range) => `--node-timeout ${range}`);
  return [
    `--election-timeout ${electionTimeoutMinMs}-${electionTimeoutMaxMs} --heartbeat ${heartbeatMs}`,
    ...own,
  ].join(' ');
}
