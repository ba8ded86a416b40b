import { z } from 'zod';
import type { NodeId } from '../basics/ids';
import { LONGEST_DELAY_MS } from '../delays/distribution';
import type { Action } from './action';

/** This file defines the named failures (docs/failures.md) for both engines, for other systems and for Live. */

export const FAILURE_NAMES = [
  'leader-crash',
  'leader-isolated',
  'leader-deaf',
  'leader-disk',
  'one-hub',
  'link-cut',
  'follower-deaf',
  'follower-returns',
] as const;
export const failureNameSchema = z.enum(FAILURE_NAMES);
export type FailureName = z.infer<typeof failureNameSchema>;

export type FailureAction = Extract<Action, { type: 'crash' | 'isolate' | 'rejoin' | 'cut' | 'slowDisk' }>;

/** The nodes that a failure affects, chosen when it begins. */
export interface FailureRoles {
  readonly leader: NodeId;
  /** The follower that the failure singles out, if it does. */
  readonly follower: NodeId;
  /** All nodes, including the leader and the follower. */
  readonly nodes: readonly NodeId[];
}

/** Actions that take effect together. */
export interface FailureStep {
  /** The time since the start of the failure, in maximum election timeouts. */
  readonly afterTimeouts: number;
  readonly actions: (roles: FailureRoles) => readonly FailureAction[];
}

export interface Failure {
  readonly title: string;
  readonly about: string;
  /** With fewer running nodes, the failure is impossible or equals another one. */
  readonly fewestNodes: number;
  readonly steps: readonly [FailureStep, ...FailureStep[]];
}

/** How long `leader-disk` holds each write, ms. No delay can be longer. */
export const HELD_WRITE_MS = LONGEST_DELAY_MS;

const atOnce = (actions: FailureStep['actions']): Failure['steps'] => [{ afterTimeouts: 0, actions }];

function cutsTo(deaf: NodeId, nodes: readonly NodeId[]): FailureAction[] {
  return nodes.filter((from) => from !== deaf).map((from) => ({ type: 'cut', from, to: deaf, both: false }));
}

function cutsAmong(nodes: readonly NodeId[]): FailureAction[] {
  return nodes.flatMap((from, at) =>
    nodes.slice(at + 1).map((to): FailureAction => ({ type: 'cut', from, to, both: true })),
  );
}

export const FAILURES: Readonly<Record<FailureName, Failure>> = {
  'leader-crash': {
    title: 'Crashed leader',
    about: 'The leader stops.',
    fewestNodes: 1,
    steps: atOnce(({ leader }) => [{ type: 'crash', node: leader }]),
  },
  'leader-isolated': {
    title: 'Isolated leader',
    about: 'The leader loses all its links.',
    fewestNodes: 2,
    steps: atOnce(({ leader }) => [{ type: 'isolate', node: leader }]),
  },
  'leader-deaf': {
    title: 'Deaf leader',
    about: 'The leader still sends, but receives nothing from its peers.',
    fewestNodes: 2,
    steps: atOnce(({ leader, nodes }) => cutsTo(leader, nodes)),
  },
  'leader-disk': {
    title: 'Stalled leader disk',
    about: 'The leader’s writes do not finish.',
    fewestNodes: 1,
    steps: atOnce(({ leader }) => [
      { type: 'slowDisk', node: leader, delay: { kind: 'fixed', ms: HELD_WRITE_MS } },
    ]),
  },
  'one-hub': {
    title: 'One hub',
    about: 'Every link is cut, except those of one follower.',
    fewestNodes: 4,
    steps: atOnce(({ follower, nodes }) => cutsAmong(nodes.filter((node) => node !== follower))),
  },
  'link-cut': {
    title: 'Cut link',
    about: 'The link between the leader and one follower is cut.',
    fewestNodes: 2,
    steps: atOnce(({ leader, follower }) => cutsAmong([leader, follower])),
  },
  'follower-deaf': {
    title: 'Deaf follower',
    about: 'One follower still sends, but receives nothing.',
    fewestNodes: 2,
    steps: atOnce(({ follower, nodes }) => cutsTo(follower, nodes)),
  },
  'follower-returns': {
    title: 'Returning follower',
    about: 'One follower is isolated for five maximum timeouts, and returns.',
    fewestNodes: 2,
    steps: [
      { afterTimeouts: 0, actions: ({ follower }) => [{ type: 'isolate', node: follower }] },
      { afterTimeouts: 5, actions: ({ follower }) => [{ type: 'rejoin', node: follower }] },
    ],
  },
};

/** Whether a failure takes an action of this type, with any nodes. */
export function takesAction(name: FailureName, type: Action['type']): boolean {
  const roles = { leader: 1, follower: 2, nodes: [1, 2, 3, 4] };
  return FAILURES[name].steps.some(({ actions }) => actions(roles).some((action) => action.type === type));
}
