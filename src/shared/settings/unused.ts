import { serverIds, type NodeId } from '../basics/ids';
import { hasClients } from '../cluster/load';
import { usesWriteRate } from '../cluster/settings';
import { hasLatencyLink } from '../delays/places';
import { statedWrite } from '../experiment/chargedWrites';
import type { Experiment } from '../experiment/experiment';
import { KIND_TRAITS } from '../experiment/experimentKinds';
import { SETTINGS, type SettingId } from './settings';

/** This file says when a setting that an experiment accepts changes no figure. */

/** Settings that refine the client load. */
export const LOAD_DETAILS: readonly SettingId[] = ['arrivals', 'valueSize', 'reads', 'keySkew'];
const RANGE: readonly SettingId[] = [
  'electionTimeout',
  'electionTimeoutMin',
  'electionTimeoutMax',
  'timeoutWidth',
];

/** Names a setting as the user enters it: by its flag, or by its label. */
export type SettingName = (id: SettingId) => string;
export const quotedLabel: SettingName = (id) => `“${SETTINGS[id].label}”`;

type Rule = readonly [
  settings: readonly SettingId[],
  isUnused: (experiment: Experiment) => boolean,
  why: (name: SettingName) => string,
];

const RULES: readonly Rule[] = [
  [
    RANGE,
    (experiment) => coversAll(experiment.conditions.nodeTimeouts, experiment),
    () => 'every running node has its own range',
  ],
  [
    ['latency'],
    ({ cluster }) => !hasLatencyLink(cluster),
    (name) => `it applies within a site, and every link here has a round trip from ${name('places')}`,
  ],
  [['latency'], hasDelayPerLink, () => 'every link has its own delay'],
  [
    ['persist'],
    (experiment) => isUnscheduled(experiment) && coversAll(experiment.conditions.slowDisks, experiment),
    () => 'every running node has its own write time',
  ],
  [
    LOAD_DETAILS,
    ({ cluster }) => !hasClients(cluster),
    (name) => `there are no clients. Add ${name('load')}`,
  ],
  [
    ['arrivals'],
    ({ cluster }) => Boolean(cluster.clients),
    () => 'a closed-loop client sends each command when the previous one is answered',
  ],
  [
    ['durability'],
    (experiment) =>
      experiment.engine === 'simulation' && isUnscheduled(experiment) && statedWrite(experiment) !== null,
    (name) => `a simulated write takes the time of ${name('persist')}`,
  ],
  [
    ['crash'],
    (experiment) => experiment.engine === 'simulation' && isUnscheduled(experiment),
    () => 'a simulated leader falls silent in the same way, whether it is killed or paused',
  ],
  [
    ['writeRate'],
    ({ system, cluster }) => system === undefined && !usesWriteRate(cluster),
    (name) => `no leader waits for a write without ${name('checkQuorum')} or ${name('blockingWrites')}`,
  ],
  [['stall'], ({ environment }) => environment.stallsPerDay === 0, (name) => `${name('stallsPerDay')} is 0`],
  [
    ['timerPhase'],
    ({ environment }) => environment.timerQuantumMs === 0,
    (name) => `the timers do not tick. Add ${name('timerQuantum')}`,
  ],
  [
    ['trialCap'],
    ({ kind }) => KIND_TRAITS[kind].observes,
    (name) => `each trial lasts for the time of ${name('observe')}`,
  ],
];

/**
 * Returns a clause on why a setting changes nothing in any of these experiments, or null if it can. The cluster's range
 * counts as unused if no node has it, although a heartbeat or a lease may be derived from its minimum.
 */
export function whyUnused(
  id: SettingId,
  experiments: readonly Experiment[],
  name = quotedLabel,
): string | null {
  const rules = RULES.filter(([ids]) => ids.includes(id));
  const reasons = new Set<string>();
  for (const experiment of experiments) {
    const [, , why] = rules.find(([, isUnused]) => isUnused(experiment)) ?? [];
    if (why === undefined) return null;
    reasons.add(why(name));
  }
  return [...reasons].join(', or ') || null;
}

/** Returns a sentence on a setting that has one value and changes nothing in these experiments, or null if it can. */
export function unusedInWords(
  id: SettingId,
  experiments: readonly Experiment[],
  name: SettingName,
  subject = name(id),
): string | null {
  const why = whyUnused(id, experiments, name);
  const unless = RANGE.includes(id) ? ', unless the heartbeat or a lease is derived from it' : '';
  return why === null ? null : `${subject} has no effect${unless}: ${why}.`;
}

function isUnscheduled({ conditions }: Experiment): boolean {
  return conditions.timeline.length === 0;
}

/** Returns the nodes that can run during a trial. A fault schedule can restart those that are down. */
function runningNodes(experiment: Experiment): NodeId[] {
  const down = isUnscheduled(experiment) ? experiment.conditions.down : [];
  return serverIds(experiment.cluster.nodes).filter((id) => !down.includes(id));
}

function coversAll(own: readonly { readonly node: NodeId }[], experiment: Experiment): boolean {
  return own.length > 0 && runningNodes(experiment).every((id) => own.some(({ node }) => node === id));
}

function hasDelayPerLink(experiment: Experiment): boolean {
  const { nodes } = experiment.cluster;
  const own = experiment.conditions.links.filter(({ delay }) => delay !== undefined);
  return isUnscheduled(experiment) && nodes > 1 && own.length === nodes * (nodes - 1);
}
