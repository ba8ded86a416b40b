import { rangeInWords } from '../basics/format';
import { MAX_NODES, nodeLetter, serverIds, type NodeId } from '../basics/ids';
import { FAILURE_NAMES } from '../cluster/failures';
import { nodeTimeoutWords } from '../cluster/nodeTimeouts';
import type { NodeTimeout } from '../cluster/settings';
import type { Conditions } from '../experiment/conditions';
import { crashInWords, crashOf, type Experiment } from '../experiment/experiment';
import {
  crashModeSchema,
  DEFAULT_OBSERVE_MS,
  DEFAULT_OUTAGE_MS,
  DEFAULT_TRIAL_CAP_MS,
  SHORTEST_OBSERVE_MS,
} from '../experiment/fields';
import {
  EXPERIMENT_KINDS,
  KIND_TRAITS,
  KIND_WORDS,
  type ExperimentKind,
} from '../experiment/experimentKinds';
import { withFailureDefaults } from '../experiment/failureTrials';
import { downInWords } from '../experiment/faultWords';
import { MAX_TRIAL_MS } from '../experiment/faultSchedule';
import { defaultCapMs } from '../experiment/trialCap';
import { setting } from './setting';
import {
  choices,
  ON_OFF,
  orWord,
  SHARES,
  TIMEOUT_RANGES,
  times,
  wholeNumberIn,
  type ValueForm,
} from './valueForms';

const inConditions = (experiment: Experiment, change: Partial<Conditions>): Experiment => ({
  ...experiment,
  conditions: { ...experiment.conditions, ...change },
});

/** Text form of per-node timeout ranges: `1:100-120+2:150-300`. Letters and `=` are read too. */
const NODE_TIMEOUTS: ValueForm<readonly NodeTimeout[]> = {
  unit: 'ms',
  allowed: 'per-node ranges such as A=100-120+B=150-300',
  parse: (text) => {
    const own = text.split('+').map(nodeTimeout);
    return own.every((each) => each !== null) ? own : null;
  },
  format: (own) => own.map(({ node, range }) => `${node}:${TIMEOUT_RANGES.format(range)}`).join('+'),
  inWords: rangesInWords,
  order: (own) => own.reduce((sum, { range }) => sum + TIMEOUT_RANGES.order(range), 0),
};

function rangesInWords(own: readonly NodeTimeout[]): string {
  return own.map(({ node, range }) => `${nodeLetter(node)} ${rangeInWords(range)}`).join(', ');
}

function nodeTimeout(text: string): NodeTimeout | null {
  const [name = '', written = '', ...rest] = text.split(/[:=]/).map((part) => part.trim());
  const node = nodeNamed(name);
  const range = TIMEOUT_RANGES.parse(written);
  return node === null || range === null || rest.length > 0 ? null : { node, range };
}

/** Reads a node's letter or number. */
function nodeNamed(text: string): NodeId | null {
  const byLetter = serverIds(MAX_NODES).find((id) => nodeLetter(id) === text.toUpperCase());
  return byLetter ?? wholeNumberIn(text, 1, MAX_NODES);
}

const LEADERS: ValueForm<NodeId> = {
  unit: null,
  allowed: 'a node’s letter or number',
  parse: nodeNamed,
  format: String,
  inWords: (node) => `${nodeLetter(node)} leads`,
  order: (node) => node,
};

/** Text form of the nodes that are down: their number, or their letters, as in `B+E`. */
const DOWN: ValueForm<number | readonly NodeId[]> = {
  unit: null,
  allowed: 'a number of nodes, or their letters such as B+E',
  parse: (text) => {
    const letters = text.split(/[+, ]/);
    const named = serverIds(MAX_NODES).filter((id) => letters.includes(nodeLetter(id)));
    return named.length === letters.length ? named : wholeNumberIn(text, 0, MAX_NODES - 1);
  },
  format: (down) => (typeof down === 'number' ? String(down) : down.map(nodeLetter).join('+')),
  order: (down) => (typeof down === 'number' ? down : down.length),
};

/** Returns the first `count` nodes other than the leader. Unlike the last, they exist at every size in a sweep. */
function firstFollowers(count: number, { leader }: Conditions): NodeId[] {
  return serverIds(MAX_NODES)
    .filter((id) => id !== leader)
    .slice(0, count);
}

/** Gives an experiment a kind, without the outage and observation times that this kind does not use. */
function withKind(kind: ExperimentKind, experiment: Experiment): Experiment {
  return {
    ...experiment,
    kind,
    outageMs: KIND_TRAITS[kind].outage ? experiment.outageMs : null,
    observeMs: KIND_TRAITS[kind].observes ? experiment.observeMs : null,
  };
}

const NO_FAILURE = 'none';

export const TRIAL_SETTINGS = {
  failure: setting('failure', {
    label: 'Failure',
    about:
      'A failure that begins each trial, judged by how long clients wait. It implies the kind workload, with a client and an observation time that suit the timeouts.',
    path: 'failure',
    phrase: ({ failure }) => failure ?? 'no failure',
    flag: { group: 'Trial', takes: '<name>' },
    given: true,
    example: 'leader-crash,leader-deaf,one-hub',
    ...orWord(NO_FAILURE, choices(FAILURE_NAMES)),
    options: [NO_FAILURE, ...FAILURE_NAMES],
    of: ({ failure = null }) => ({ is: failure }),
    apply: ({ is }, { failure: _before, ...experiment }) =>
      is === null ? experiment : { ...withKind('workload', experiment), failure: is },
  }),
  kind: setting('kind', {
    label: 'Kind',
    about: 'What happens in each trial.',
    path: 'kind',
    phrase: ({ kind }) => KIND_WORDS[kind].title,
    flag: { group: 'Trial', takes: '<kind>' },
    listed: 'always',
    given: true,
    example: 'leader-crash,leader-pause,leader-partition',
    ...choices(EXPERIMENT_KINDS),
    inWords: (kind) => KIND_WORDS[kind].title.toLowerCase(),
    of: ({ kind }) => kind,
    apply: withKind,
  }),
  candidateTimeout: setting('candidateTimeout', {
    label: 'Candidate timeout',
    about: 'Timeout range for candidates, instead of the followers’ range.',
    path: 'conditions.candidateTimeout',
    flag: { group: 'Trial', takes: '<min-max>' },
    example: 'same,25-50,300-600',
    ...orWord('same', TIMEOUT_RANGES),
    of: ({ conditions }) => ({ is: conditions.candidateTimeout }),
    apply: ({ is }, experiment) => inConditions(experiment, { candidateTimeout: is }),
  }),
  nodeTimeouts: setting('nodeTimeouts', {
    label: 'Per-node timeouts',
    about: 'Nodes whose timeout range differs from the cluster’s.',
    path: 'conditions.nodeTimeouts',
    phrase: ({ conditions: { nodeTimeouts } }) =>
      nodeTimeouts.length === 0 ? 'one range for all nodes' : rangesInWords(nodeTimeouts),
    inCsv: ({ conditions }) => nodeTimeoutWords(conditions.nodeTimeouts).join(' ') || null,
    example: 'none,1:100-120,1:100-120+2:100-120',
    ...orWord('none', NODE_TIMEOUTS),
    of: ({ conditions: { nodeTimeouts } }) => ({ is: nodeTimeouts.length === 0 ? null : nodeTimeouts }),
    apply: ({ is }, experiment) => inConditions(experiment, { nodeTimeouts: [...(is ?? [])] }),
  }),
  leader: setting('leader', {
    label: 'Leader',
    about: 'The leader at the start of each trial; elected keeps the leader from the previous trial.',
    path: 'conditions.leader',
    phrase: ({ conditions: { leader } }) => `${leader === undefined ? 'any node' : nodeLetter(leader)} leads`,
    column: 'initial_leader',
    flag: { group: 'Trial', takes: '<node>' },
    example: 'elected,1,2,3',
    ...orWord('elected', LEADERS),
    belongsTo: ({ kind }) => kind !== 'cold-start',
    of: ({ conditions: { leader = null } }) => ({ is: leader }),
    apply: ({ is }, experiment) => inConditions(experiment, { leader: is ?? undefined }),
  }),
  down: {
    ...setting('down', {
      label: 'Down',
      about: 'Nodes that are already down and stay down. A number counts from A and skips the leader.',
      path: 'conditions.down',
      phrase: ({ conditions }) => downInWords(conditions.down),
      inCsv: ({ conditions }) => conditions.down.map(nodeLetter).join('+') || null,
      flag: { group: 'Cluster', takes: '<n>' },
      given: true,
      example: '0,1',
      ...DOWN,
      of: ({ conditions }) => {
        const { down } = conditions;
        const isCounted = firstFollowers(down.length, conditions).every((id) => down.includes(id));
        return isCounted ? down.length : down.toSorted((a, b) => a - b);
      },
      apply: (down, experiment) =>
        inConditions(experiment, {
          down: typeof down === 'number' ? firstFollowers(down, experiment.conditions) : [...down],
        }),
    }),
    valueInWords: ({ conditions: { down } }: Experiment) => downInWords(down),
  },
  crash: {
    ...setting('crash', {
      label: 'Crash',
      about:
        'kill: SIGKILL, and a new process recovers from the log. pause: the process stalls until the trial is over.',
      path: 'crash',
      phrase: ({ crash }) => (crash === 'pause' ? 'leader paused' : 'leader killed'),
      column: 'crash_mode',
      inCsv: crashOf,
      flag: { group: 'Trial', takes: '<kind>' },
      listed: 'always',
      given: true,
      example: crashModeSchema.options.join(','),
      ...choices(crashModeSchema.options),
      belongsTo: ({ kind }) => kind === 'leader-crash',
      of: ({ crash }) => crash,
      apply: (crash, experiment) => ({ ...experiment, crash }),
    }),
    valueInWords: crashInWords,
  },
  outage: setting('outage', {
    label: 'Outage',
    about: 'Duration of the partition or pause.',
    path: 'outageMs',
    column: 'outage_ms',
    inCsv: ({ outageMs }) => outageMs,
    flag: { group: 'Trial', takes: '<ms>' },
    listed: 'always',
    given: true,
    example: '250,500,1000,2000',
    ...times(1, MAX_TRIAL_MS),
    belongsTo: ({ kind }) => KIND_TRAITS[kind].outage,
    of: ({ outageMs }) => outageMs ?? DEFAULT_OUTAGE_MS,
    apply: (outageMs, experiment) => ({ ...experiment, outageMs }),
  }),
  observe: setting('observe', {
    label: 'Observation',
    about: 'How long each trial is observed.',
    path: 'observeMs',
    column: 'observe_ms',
    inCsv: ({ observeMs }) => observeMs,
    flag: { group: 'Trial', takes: '<ms>' },
    listed: 'always',
    given: true,
    example: '1000,10000,60000',
    ...times(SHORTEST_OBSERVE_MS, MAX_TRIAL_MS),
    belongsTo: ({ kind }) => KIND_TRAITS[kind].observes,
    of: (experiment) => withFailureDefaults(experiment).observeMs ?? DEFAULT_OBSERVE_MS,
    apply: (observeMs, experiment) => ({ ...experiment, observeMs }),
  }),
  trialCap: setting('trialCap', {
    label: 'Time cap',
    about:
      'A trial is stopped at this limit and counts as longer than all others. The first election must fit in it.',
    path: 'trialCapMs',
    isUsual: (experiment) => [DEFAULT_TRIAL_CAP_MS, defaultCapMs(experiment)].includes(experiment.trialCapMs),
    column: 'trial_cap_ms',
    flag: { group: 'Trial', takes: '<ms>' },
    listed: 'inFull',
    given: true,
    example: '5000,30000',
    ...times(100, MAX_TRIAL_MS),
    of: ({ trialCapMs }) => trialCapMs,
    apply: (trialCapMs, experiment) => ({ ...experiment, trialCapMs }),
  }),
  synchronisedHeartbeat: setting('synchronisedHeartbeat', {
    label: 'Synchronised heartbeat',
    about: 'All followers receive a heartbeat just before the fault, so their timers start together.',
    path: 'conditions.synchronisedHeartbeat',
    given: true,
    example: 'off,on',
    ...ON_OFF,
    belongsTo: ({ kind }) => KIND_TRAITS[kind].struck,
    of: ({ conditions }) => conditions.synchronisedHeartbeat,
    apply: (synchronisedHeartbeat, experiment) => inConditions(experiment, { synchronisedHeartbeat }),
  }),
  crashOffset: setting('crashOffset', {
    label: 'Heartbeat offset',
    about:
      'Fraction of the heartbeat interval elapsed at the fault; uniform picks it at random in each trial.',
    path: 'conditions.crashOffset',
    given: true,
    example: 'uniform,0%..100%/25',
    ...orWord('uniform', {
      ...SHARES,
      allowed: 'a fraction of the interval from 0 to 1, or a percentage such as 50%',
    }),
    belongsTo: ({ kind }) => KIND_TRAITS[kind].struck,
    of: ({ conditions: { crashOffset } }) => ({ is: crashOffset === 'uniform' ? null : crashOffset }),
    apply: ({ is }, experiment) => inConditions(experiment, { crashOffset: is ?? 'uniform' }),
  }),
};
