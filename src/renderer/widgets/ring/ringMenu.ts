import {
  ArrowRight,
  ArrowRightLeft,
  CircleMinus,
  Crown,
  Eraser,
  HardDrive,
  Link2,
  Link2Off,
  MapPinOff,
  Megaphone,
  Pause,
  Play,
  RotateCcw,
  Skull,
  SlidersHorizontal,
  Timer,
  Unplug,
} from '@lucide/vue';
import type { Component } from 'vue';
import { rangeInWords } from '../../basics/format';
import type { Action } from '../../../shared/cluster/action';
import { type ClusterSnapshot, votersOf } from '../../../shared/cluster/clusterSnapshot';
import { delayInWords } from '../../../shared/delays/delayWords';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { whyNotDone } from '../../../shared/systems/support';
import { cutKeys, isolatedNodes, linkKey } from './linkFaults';
import { siteCuts } from './partition';
import { shortName } from './sites';

export type MenuChoice =
  | { readonly kind: 'act'; readonly action: Action }
  | { readonly kind: 'nodeTimeout' | 'slowDisk' | 'wipeDisk' | 'remove'; readonly node: NodeId }
  | { readonly kind: 'linkConditions'; readonly from: NodeId; readonly to: NodeId };

/** The node or link that a context menu belongs to. */
export type MenuSubject =
  | { readonly kind: 'node'; readonly node: NodeId }
  | { readonly kind: 'link'; readonly a: NodeId; readonly b: NodeId };

export interface MenuItem {
  readonly title: string;
  /** Short explanation shown at the right edge of the menu item. */
  readonly hint: string;
  readonly icon: Component;
  readonly danger: boolean;
  /** Reason why the menu item is disabled, or null if it is enabled. */
  readonly blocked: string | null;
  readonly choice: MenuChoice;
  /** Whether a separator is drawn above the menu item. */
  readonly apart: boolean;
}

const item = (
  title: string,
  icon: Component,
  choice: MenuChoice,
  more: Partial<Pick<MenuItem, 'hint' | 'danger' | 'blocked' | 'apart'>> = {},
): MenuItem => ({ title, icon, choice, hint: '', danger: false, blocked: null, apart: false, ...more });

const act = (action: Action): MenuChoice => ({ kind: 'act', action });

/**
 * Returns the context menu items for a node in its current state.
 *
 * @param pauseUnavailable reason why this platform cannot pause another system's members, or null if it can
 */
export function nodeMenu(
  cluster: ClusterSnapshot,
  node: NodeId,
  pauseUnavailable: string | null,
): readonly MenuItem[] {
  const snapshot = cluster.nodes.find((candidate) => candidate.id === node);
  if (snapshot === undefined) return [];
  const { process } = snapshot;
  const letter = nodeLetter(node);
  const asleep = process === 'running' ? null : `${letter} is ${process}.`;
  const voteless = snapshot.isLearner === true ? `${letter} is not a voter yet.` : null;
  const isolated = isolatedNodes(cluster.nodes, cluster.links).has(node);
  const items = [
    process === 'crashed'
      ? item('Restart', RotateCcw, act({ type: 'restart', node }), { hint: 'from disk' })
      : item('Crash', Skull, act({ type: 'crash', node }), { hint: 'SIGKILL', danger: true }),
    process === 'paused'
      ? item('Resume', Play, act({ type: 'resume', node }), { hint: 'where it stopped' })
      : item('Pause', Pause, act({ type: 'pause', node }), {
          hint: 'keeps its memory',
          blocked:
            (cluster.system && pauseUnavailable) ??
            (process === 'running' ? null : `${letter} is ${process}.`),
        }),
    isolated
      ? item('Rejoin', Link2, act({ type: 'rejoin', node }), { hint: 'restore its links' })
      : item('Isolate', Unplug, act({ type: 'isolate', node }), {
          hint: 'cut all its links',
          blocked: cluster.nodes.length < 2 ? 'There is no other node.' : null,
        }),
    ...siteCuts(cluster)
      .filter(({ site }) => site.nodes.includes(node))
      .map(({ site, action, leavesMajority }) =>
        item(`Cut off ${shortName(site.name)}`, MapPinOff, act(action), {
          hint: leavesMajority ? 'the whole site' : 'leaves no majority',
        }),
      ),
    item('Campaign now', Megaphone, act({ type: 'campaign', node }), {
      hint: 'as if timed out',
      apart: true,
      blocked: asleep ?? voteless ?? (snapshot.role === 'leader' ? `${letter} is already the leader.` : null),
    }),
    item('Transfer leadership here', Crown, act({ type: 'transfer', to: node }), {
      blocked:
        asleep ??
        voteless ??
        (cluster.leader === null
          ? 'This requires a leader.'
          : cluster.leader === node
            ? `${letter} is already the leader.`
            : null),
    }),
    item(
      'Timeout range…',
      Timer,
      { kind: 'nodeTimeout', node },
      {
        hint: snapshot.ownRange === null ? '' : rangeInWords(snapshot.ownRange),
      },
    ),
    item(
      'Slow disk…',
      HardDrive,
      { kind: 'slowDisk', node },
      { hint: snapshot.ownPersist === null ? '' : delayInWords(snapshot.ownPersist) },
    ),
    item(
      'Wipe disk…',
      Eraser,
      { kind: 'wipeDisk', node },
      {
        hint: 'erase all state',
        danger: true,
        blocked:
          cluster.settings.durability === 'memory'
            ? 'Nothing is kept on disk.'
            : process === 'starting'
              ? `${letter} is starting.`
              : null,
      },
    ),
    item(
      'Remove from the cluster',
      CircleMinus,
      { kind: 'remove', node },
      {
        danger: true,
        blocked:
          snapshot.isLearner !== true && votersOf(cluster).length === 1
            ? `${letter} is the only voter.`
            : cluster.leader === null
              ? 'This requires a leader.'
              : null,
      },
    ),
  ];
  return items.map((item) => ({
    ...item,
    blocked:
      whyNotDone(actionOf(item.choice), cluster.system) === null ? item.blocked : 'Built-in nodes only.',
  }));
}

function actionOf(choice: MenuChoice): Action['type'] {
  switch (choice.kind) {
    case 'act':
      return choice.action.type;
    case 'wipeDisk':
      return 'wipe';
    case 'linkConditions':
      return 'condition';
    case 'nodeTimeout':
    case 'remove':
    case 'slowDisk':
      return choice.kind;
  }
}

/** Returns the submenu items that cut or restore each of a node's links in both directions. */
export function nodeLinksMenu(cluster: ClusterSnapshot, node: NodeId): readonly MenuItem[] {
  const cut = cutKeys(cluster.links);
  return cluster.nodes
    .filter((other) => other.id !== node)
    .map(({ id }) => {
      const isCut = cut.has(linkKey(node, id)) || cut.has(linkKey(id, node));
      return item(
        isCut
          ? `Restore ${nodeLetter(node)} – ${nodeLetter(id)}`
          : `Cut ${nodeLetter(node)} – ${nodeLetter(id)}`,
        isCut ? Link2 : Link2Off,
        act({ type: isCut ? 'mend' : 'cut', from: node, to: id, both: true }),
      );
    });
}

export function linkMenu(cluster: ClusterSnapshot, a: NodeId, b: NodeId): readonly MenuItem[] {
  const cut = cutKeys(cluster.links);
  const oneWay = (from: NodeId, to: NodeId, apart: boolean): MenuItem => {
    const isCut = cut.has(linkKey(from, to));
    return item(
      `${isCut ? 'Restore' : 'Cut'} ${nodeLetter(from)} → ${nodeLetter(to)} only`,
      ArrowRight,
      act({ type: isCut ? 'mend' : 'cut', from, to, both: false }),
      { apart },
    );
  };
  const whole = !cut.has(linkKey(a, b)) && !cut.has(linkKey(b, a));
  return [
    item(
      whole ? 'Cut both ways' : 'Restore both ways',
      whole ? Link2Off : ArrowRightLeft,
      act({ type: whole ? 'cut' : 'mend', from: a, to: b, both: true }),
      { hint: 'or drag node to node' },
    ),
    oneWay(a, b, false),
    oneWay(b, a, false),
    item(
      'Loss, latency, duplication…',
      SlidersHorizontal,
      { kind: 'linkConditions', from: a, to: b },
      { apart: true },
    ),
  ];
}

/** Returns the action for dragging one node onto another: restore their link if it is cut, otherwise cut it. */
export function dragAction(cluster: ClusterSnapshot, from: NodeId, to: NodeId, oneWay: boolean): Action {
  const cut = cutKeys(cluster.links);
  const isCut = cut.has(linkKey(from, to)) || (!oneWay && cut.has(linkKey(to, from)));
  return { type: isCut ? 'mend' : 'cut', from, to, both: !oneWay };
}
