import { z } from 'zod';
import { safeExtend } from 'zod/mini';
import { nodeLetter, type NodeId } from '../basics/ids';
import {
  clusterSettingsSchema,
  DEFAULT_SETTINGS,
  MAX_TIMEOUT_MS,
  type ClusterSettings,
} from '../cluster/settings';
import { operationSchema } from '../cluster/clientCommand';
import { faultActionSchemaOf, nodesNamed } from '../experiment/faultSchedule';
import {
  awaitSchema,
  expectationSchema,
  nodesExpected,
  writtenLogSchema,
  type WrittenEntry,
} from './expectation';
import { namedNodeSchema, namedTargetSchema, onNodes, type OnNodes } from './naming';

/** A scenario: steps that are done to a cluster, why, and what is then expected of it. */

const faultSchema = faultActionSchemaOf(namedTargetSchema, namedNodeSchema);

const commandFields = {
  /** The node that is asked; absent: who leads. */
  through: namedTargetSchema.default('leader'),
  /** To speak of it in `expect`. */
  name: z.string().min(1).max(50).optional(),
};
const [setSchema, getSchema, deleteSchema] = operationSchema.options;

const actionSchema = z.discriminatedUnion('type', [
  ...faultSchema.options,
  /** The leader sends a heartbeat at once. */
  z.strictObject({ type: z.literal('heartbeat'), node: namedTargetSchema }),
  z.strictObject({ ...setSchema.shape, ...commandFields }),
  z.strictObject({ ...getSchema.shape, ...commandFields }),
  z.strictObject({ ...deleteSchema.shape, ...commandFields }),
  awaitSchema,
]);
export type ScenarioAction = Readonly<z.infer<typeof actionSchema>>;

const stepSchema = z.strictObject({
  do: z.array(actionSchema).max(50).default([]),
  /** One sentence: why. */
  say: z.string().min(1).max(300),
  expect: expectationSchema.default({}),
});
export type Step = Readonly<z.infer<typeof stepSchema>>;

/** Elections come only when a step says so. */
export const SCENARIO_SETTINGS: ClusterSettings = {
  ...DEFAULT_SETTINGS,
  electionTimeoutMinMs: MAX_TIMEOUT_MS,
  electionTimeoutMaxMs: MAX_TIMEOUT_MS,
  heartbeatMs: 50,
};

/** Does nobody stand for election unless a step says so? */
export function electsWhenAsked({ electionTimeoutMinMs }: ClusterSettings): boolean {
  return electionTimeoutMinMs === MAX_TIMEOUT_MS;
}

const clusterSchema = safeExtend(clusterSettingsSchema, {
  /** On all disks at the beginning; absent: the highest term in `logs`. */
  term: z.int().min(0).max(1_000_000).optional(),
  /** On the nodes' disks at the beginning; nodes without one have an empty log. */
  logs: onNodes(writtenLogSchema, 'a list of entries such as [1, 1, 2]', '[1, 1, 2]').default([]),
});

export const scenarioSchema = z
  .strictObject({
    name: z.string().min(1).max(100),
    /** What it shows, in a line or two. */
    about: z.string().min(1).max(500),
    cluster: clusterSchema,
    steps: z.array(stepSchema).min(1).max(100),
  })
  .superRefine(({ cluster, steps }, context) => {
    const refuse = (path: (string | number)[], message: string): void => {
      context.addIssue({ code: 'custom', path, message });
    };
    const requireNodes = (named: readonly NodeId[], path: (string | number)[]): void => {
      const missing = named.find((node) => node > cluster.nodes);
      if (missing === undefined) return;
      const last = nodeLetter(cluster.nodes);
      refuse(
        path,
        `there is no ${nodeLetter(missing)}: this cluster has ${cluster.nodes} nodes, A to ${last}`,
      );
    };
    requireNodes(
      cluster.logs.flatMap(({ node }) => node ?? []),
      ['cluster', 'logs'],
    );
    if (cluster.leaseReads && electsWhenAsked(cluster)) {
      refuse(
        ['cluster', 'leaseReads'],
        'a lease lasts as long as the shortest election timeout, and blocks elections meanwhile: set electionTimeout, such as 150-300',
      );
    }
    const mistake = mistakeInLogs(cluster);
    if (mistake !== null) refuse(['cluster', mistake.field], mistake.words);
    steps.forEach((step, i) => {
      step.do.forEach((action, j) => {
        requireNodes(nodesOf(action), ['steps', i, 'do', j]);
      });
      requireNodes(nodesExpected(step.expect), ['steps', i, 'expect']);
    });
  });
export type Scenario = Readonly<z.infer<typeof scenarioSchema>>;
type ScenarioCluster = Scenario['cluster'];

/** The settings with which its cluster starts. */
export function settingsOf({ cluster }: Scenario): ClusterSettings {
  // Unlike the strict schema, this one drops `term` and `logs`.
  return z.object(clusterSettingsSchema.shape).parse(cluster);
}

/** What is on a node's disk at the beginning. */
export function diskOf(
  { logs, term }: ScenarioCluster,
  node: NodeId,
): { term: number; log: readonly WrittenEntry[] } {
  const highest = Math.max(0, ...logs.flatMap(({ value }) => value.map((entry) => entry.term)));
  return { term: term ?? highest, log: logOf(logs, node) };
}

function logOf(logs: OnNodes<readonly WrittenEntry[]>, node: NodeId): readonly WrittenEntry[] {
  return (logs.find((own) => own.node === node) ?? logs.find((own) => own.node === null))?.value ?? [];
}

function nodesOf(action: ScenarioAction): NodeId[] {
  if (action.type === 'await') return nodesExpected(action);
  if ('through' in action) return action.through === 'leader' ? [] : [action.through];
  if (action.type === 'heartbeat') return action.node === 'leader' ? [] : [action.node];
  return nodesNamed(action);
}

/** Logs that no Raft cluster could have: nodes that find them would end, or disagree for ever. */
function mistakeInLogs(
  cluster: ScenarioCluster,
): { field: 'logs' | 'term' | 'durability'; words: string } | null {
  const { logs, term, durability } = cluster;
  if (logs.length > 0 && durability === 'memory')
    return { field: 'durability', words: 'memory keeps no log: leave out logs, or take fsync or os' };
  const highest = Math.max(0, ...logs.flatMap(({ value }) => value.map((entry) => entry.term)));
  if (term !== undefined && term < highest)
    return { field: 'term', words: `at least ${highest}, the highest term in logs` };
  const named = logs.map(({ node, value }) => ({
    whose: node === null ? 'the log' : nodeLetter(node),
    value,
  }));
  for (const { whose, value } of named) {
    const falls = value.findIndex((entry, i) => entry.term < (value[i - 1]?.term ?? 0));
    if (falls >= 0)
      return {
        field: 'logs',
        words: `terms never fall in a log, but those of ${whose} do at entry ${falls + 1}`,
      };
  }
  for (const [i, a] of named.entries()) {
    for (const b of named.slice(i + 1)) {
      const at = firstMismatch(a.value, b.value);
      if (at === null) continue;
      return {
        field: 'logs',
        words: `${a.whose} and ${b.whose} have an entry of the same term at index ${at}, so their logs must be equal up to there (Log Matching, §5.3)`,
      };
    }
  }
  return null;
}

/** The index of an entry that two logs share although they differ before or in it; null where there is none. */
function firstMismatch(a: readonly WrittenEntry[], b: readonly WrittenEntry[]): number | null {
  let equal = true;
  for (const [i, entry] of a.entries()) {
    const other = b[i];
    if (other === undefined) return null;
    const same =
      entry.term === other.term && entry.set?.key === other.set?.key && entry.set?.value === other.set?.value;
    if (entry.term === other.term && !(equal && same)) return i + 1;
    equal &&= same;
  }
  return null;
}
