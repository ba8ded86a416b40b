import { z } from 'zod';
import { safeExtend } from 'zod/mini';
import { MAX_NODES, nodeLetter, type NodeId } from '../basics/ids';
import {
  clusterSettingsSchema,
  DEFAULT_SETTINGS,
  MAX_TIMEOUT_MS,
  type ClusterSettings,
  withTimersHeld,
} from '../cluster/settings';
import { SLOW_MOTIONS } from '../cluster/slowMotion';
import { operationSchema } from '../cluster/clientCommand';
import { medianOf } from '../delays/delayTail';
import { linkDelays } from '../delays/places';
import { faultActionSchemaOf, nodesNamed } from '../experiment/faultSchedule';
import {
  awaitSchema,
  expectationSchema,
  nodesExpected,
  writtenLogSchema,
  type WrittenEntry,
} from './expectation';
import { namedNodeSchema, namedTargetSchema, onNodes, type OnNodes } from './naming';

/** This file defines a scenario: a sequence of steps, each with actions, an explanation and expected outcomes. */

const faultSchema = faultActionSchemaOf(namedTargetSchema, namedNodeSchema);

const commandFields = {
  /** The node to which the client sends the command. Defaults to the current leader. */
  through: namedTargetSchema.default('leader'),
  /** A name by which `expect` can refer to the command. */
  name: z.string().min(1).max(50).optional(),
};
const [setSchema, getSchema, deleteSchema] = operationSchema.options;

const actionSchema = z.discriminatedUnion('type', [
  ...faultSchema.options,
  z.strictObject({ type: z.literal('heartbeat'), node: namedTargetSchema }),
  /** Makes the election timers of the given nodes expire simultaneously. */
  z.strictObject({ type: z.literal('timeout'), nodes: z.array(namedNodeSchema).min(1).max(MAX_NODES) }),
  /** Releases the held election timers, so that they expire normally from now on. */
  z.strictObject({ type: z.literal('startTimers') }),
  z.strictObject({ ...setSchema.shape, ...commandFields }),
  z.strictObject({ ...getSchema.shape, ...commandFields }),
  z.strictObject({ ...deleteSchema.shape, ...commandFields }),
  awaitSchema,
]);
export type ScenarioAction = Readonly<z.infer<typeof actionSchema>>;

const questionSchema = z
  .strictObject({
    question: z.string().min(1).max(300),
    choices: z.array(z.string().min(1).max(200)).min(2).max(4),
    /** The 1-based number of the correct choice. */
    answer: z.int().min(1),
  })
  .refine(({ choices, answer }) => answer <= choices.length, {
    path: ['answer'],
    error: 'must be the number of one of the choices, counted from 1',
  });
export type Question = Readonly<z.infer<typeof questionSchema>>;

const stepSchema = z.strictObject({
  /** A quiz question that the UI asks before it runs the step. */
  predict: z.optional(questionSchema),
  do: z.array(actionSchema).max(50).default([]),
  /** A hint on what to watch, which the UI shows in place of `say` while the step runs. */
  cue: z.optional(z.string().min(1).max(400)),
  say: z.string().min(1).max(400),
  expect: expectationSchema.default({}),
});
export type Step = Readonly<z.infer<typeof stepSchema>>;

/** Default cluster settings for scenarios. Election timers are held, so only a step can start an election. */
export const SCENARIO_SETTINGS: ClusterSettings = withTimersHeld({ ...DEFAULT_SETTINGS, heartbeatMs: 50 });

function electsWhenAsked({ electionTimeoutMinMs }: ClusterSettings): boolean {
  return electionTimeoutMinMs === MAX_TIMEOUT_MS;
}

const clusterSchema = safeExtend(clusterSettingsSchema, {
  /** The initial term stored on every node's disk. Defaults to the highest term in `logs`. */
  term: z.int().min(0).max(1_000_000).optional(),
  /** The initial log on each node's disk. Nodes that are not listed start with an empty log. */
  logs: onNodes(writtenLogSchema, 'a list of entries such as [1, 1, 2]', '[1, 1, 2]').default([]),
});

export const scenarioSchema = z
  .strictObject({
    name: z.string().min(1).max(100),
    /** A one- or two-line description of what the scenario demonstrates. */
    about: z.string().min(1).max(500),
    /** The slow-motion factor with which the UI starts the scenario. Defaults to full speed. */
    slowMotion: z.optional(z.literal(SLOW_MOTIONS)),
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
        `there is no node ${nodeLetter(missing)}: this cluster has ${cluster.nodes} nodes, A to ${last}`,
      );
    };
    requireNodes(
      cluster.logs.flatMap(({ node }) => node ?? []),
      ['cluster', 'logs'],
    );
    if (cluster.leaseReads && electsWhenAsked(cluster)) {
      refuse(
        ['cluster', 'leaseReads'],
        'a lease blocks elections for the minimum election timeout: set electionTimeout, such as 150-300',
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

/** Returns a scenario's cluster settings. Without a timeout in the file, derives a range for `startTimers`. */
export function startingSettings({ cluster }: Scenario): ClusterSettings {
  // Unlike the strict schema, this one drops `term` and `logs`.
  const settings = z.object(clusterSettingsSchema.shape).parse(cluster);
  if (!electsWhenAsked(settings)) return settings;
  const neededMs = Math.max(
    DEFAULT_SETTINGS.electionTimeoutMinMs,
    2 * settings.heartbeatMs,
    ...linkDelays(settings).map((delay) => Math.ceil(10 * medianOf(delay))),
  );
  const minMs = Math.min(neededMs, MAX_TIMEOUT_MS / 2);
  return { ...settings, electionTimeoutMinMs: minMs, electionTimeoutMaxMs: 2 * minMs };
}

export function timersHeldAfter({ cluster, steps }: Scenario, completed: number): boolean {
  const actions = steps.slice(0, completed).flatMap((step) => step.do);
  return electsWhenAsked(cluster) && !actions.some(({ type }) => type === 'startTimers');
}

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
  if (action.type === 'timeout') return action.nodes;
  if (action.type === 'startTimers') return [];
  if ('through' in action) return action.through === 'leader' ? [] : [action.through];
  if (action.type === 'heartbeat') return action.node === 'leader' ? [] : [action.node];
  return nodesNamed(action);
}

/** Returns a problem with the initial logs, or null. Impossible logs would crash nodes or never converge. */
function mistakeInLogs(
  cluster: ScenarioCluster,
): { field: 'logs' | 'term' | 'durability'; words: string } | null {
  const { logs, term, durability } = cluster;
  if (logs.length > 0 && durability === 'memory')
    return { field: 'durability', words: 'memory does not store a log: omit logs, or use fsync or os' };
  const highest = Math.max(0, ...logs.flatMap(({ value }) => value.map((entry) => entry.term)));
  if (term !== undefined && term < highest)
    return { field: 'term', words: `must be at least ${highest}, the highest term in logs` };
  const named = logs.map(({ node, value }) => ({
    whose: node === null ? 'the log' : nodeLetter(node),
    value,
  }));
  for (const { whose, value } of named) {
    const falls = value.findIndex((entry, i) => entry.term < (value[i - 1]?.term ?? 0));
    if (falls >= 0)
      return {
        field: 'logs',
        words: `terms in a log never decrease, but those of ${whose} do at entry ${falls + 1}`,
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

/** Returns the first 1-based index at which two logs violate Log Matching, or null if they satisfy it. */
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
