import { describe, expect, it } from 'vitest';
import {
  type ClusterSnapshot,
  type LinkSnapshot,
  type NodeSnapshot,
  votersOf,
} from '../../../src/shared/cluster/clusterSnapshot';
import { serverIds } from '../../../src/shared/basics/ids';
import { partitionOf } from '../../../src/shared/cluster/partition';
import { shapeOf, timeoutLeft } from '../../../src/renderer/widgets/ring/drawRing';
import { drawnLinks, groupsOf, isolatedNodes } from '../../../src/renderer/widgets/ring/linkFaults';
import { ARC_GAP_PX, ringLayout, wordsBox } from '../../../src/renderer/widgets/ring/layout';
import { cutSummary, linkLines } from '../../../src/renderer/widgets/ring/linkLines';
import { describeNode, learnt, nodeState, votesOf } from '../../../src/renderer/widgets/ring/nodeLook';
import { dragAction, linkMenu, nodeLinksMenu, nodeMenu } from '../../../src/renderer/widgets/ring/ringMenu';
import { ringNodes } from '../../../src/renderer/widgets/ring/ringNodes';
import { FakeLab } from '../fakeLab';

const nodes = (n: number) => serverIds(n).map((id) => ({ id }));
const cut = (from: number, to: number): LinkSnapshot => ({ from, to, cut: true, conditions: null });
const cutAll = (a: readonly number[], b: readonly number[]): LinkSnapshot[] =>
  a.flatMap((x) => b.flatMap((y) => [cut(x, y), cut(y, x)]));

/** The ring's box at 1280 × 800, 1024 × 720 and 1920 × 1080. */
const BOXES = [
  [864, 420],
  [638, 350],
  [1480, 610],
] as const;

it.each([3, 5, 9])('a ring of %d nodes fills the height of a small card without overlap', (n) => {
  const { places, radius } = ringLayout(serverIds(n), 350, 235);
  const reach = radius + ARC_GAP_PX + 2;
  const heights = places.map(({ y }) => y);
  for (const margin of [Math.min(...heights) - reach, 235 - Math.max(...heights) - reach])
    expect(margin).toSatisfy((px) => px >= 0 && px < 8);
  const distances = places.flatMap((a, i) =>
    places.slice(i + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)),
  );
  expect(Math.min(...distances)).toBeGreaterThanOrEqual(2 * reach);
});

describe.each(BOXES)('the ring in %d × %d', (width, height) => {
  it.each(serverIds(25))('holds %d nodes without overlap, all inside', (n) => {
    const { places, radius, words } = ringLayout(serverIds(n), width, height);
    const reach = radius + ARC_GAP_PX + 2;
    expect(places).toHaveLength(n);
    for (const place of places) {
      expect(place.x - reach).toBeGreaterThanOrEqual(0);
      expect(place.x + reach).toBeLessThanOrEqual(width);
      expect(place.y - reach).toBeGreaterThanOrEqual(0);
      expect(place.y + reach).toBeLessThanOrEqual(height);
      for (const other of places)
        if (other !== place)
          expect(Math.hypot(place.x - other.x, place.y - other.y)).toBeGreaterThanOrEqual(2 * reach);
    }
    if (words)
      for (const place of places) {
        const box = wordsBox(place, radius);
        expect(box.left).toBeGreaterThanOrEqual(0);
        expect(box.right).toBeLessThanOrEqual(width);
      }
  });

  it('shows text labels for up to five nodes', () => {
    for (const n of [1, 2, 3, 4, 5]) expect(ringLayout(serverIds(n), width, height).words).toBe(true);
  });
});

describe('the display of cut links', () => {
  it('isolates a node only when all its links are cut both ways', () => {
    expect(isolatedNodes(nodes(3), cutAll([2], [1, 3]))).toEqual(new Set([2]));
    expect(isolatedNodes(nodes(3), [...cutAll([2], [1]), cut(2, 3)])).toEqual(new Set());
    expect(isolatedNodes(nodes(1), [])).toEqual(new Set());
  });

  it('separates nodes into groups only if no path connects them', () => {
    expect(groupsOf(nodes(5), cutAll([1, 3], [2, 4, 5]))).toEqual([
      [1, 3],
      [2, 4, 5],
    ]);
    expect(groupsOf(nodes(3), cutAll([1], [3]))).toEqual([[1, 2, 3]]);
  });

  it('distinguishes the two directions of a link', () => {
    const links = drawnLinks(nodes(4), [
      cut(1, 2),
      cut(3, 1),
      ...cutAll([2], [3]),
      { from: 4, to: 1, cut: false, conditions: { loss: 0.1 } },
    ]);
    expect(Object.fromEntries(links.map((l) => [`${l.a}${l.b}`, l.state]))).toEqual({
      12: 'cutAtoB',
      13: 'cutBtoA',
      14: 'whole',
      23: 'cut',
      24: 'whole',
      34: 'whole',
    });
    expect(links.find((l) => l.a === 1 && l.b === 4)?.conditions).toBe('loss 10%');
  });

  it('labels the link, except for an isolated node or when too many links are cut', () => {
    const layout = ringLayout(serverIds(5), 864, 420);
    const labels = (links: LinkSnapshot[]) =>
      linkLines(layout, links, isolatedNodes(nodes(5), links)).flatMap((line) => line.label ?? []);
    expect(labels([cut(1, 2), ...cutAll([3], [4])])).toEqual(['A → B cut', 'cut']);
    expect(labels(cutAll([2], [1, 3, 4, 5]))).toEqual([]);
    expect(labels(cutAll([1, 2], [3, 4])).length).toBe(4);
    expect(labels(cutAll([1, 2], [3, 4, 5]))).toEqual([]);
  });

  it('draws a line with valid ends even if nodes overlap in a box that is too small', () => {
    const layout = ringLayout(serverIds(5), 200, 20);
    for (const { x1, y1, x2, y2 } of linkLines(layout, [], new Set()))
      expect([x1, y1, x2, y2].every(Number.isFinite)).toBe(true);
  });

  it('has a one-line summary', () => {
    const summary = (links: LinkSnapshot[]) =>
      cutSummary(partitionOf(links, serverIds(4)), drawnLinks(nodes(4), links));
    expect(summary([])).toBeNull();
    expect(summary([cut(1, 2)])).toBe('1 cut one way');
    expect(summary([cut(1, 2), ...cutAll([3], [4])])).toBe('1 link cut, 1 cut one way');
    expect(summary(cutAll([1, 2], [3, 4]))).toBe('partition AB / CD');
    expect(summary([cut(1, 2), cut(1, 3), cut(1, 4)])).toBe('3 cut one way');
  });
});

describe('the drawing of a node', () => {
  const lab = new FakeLab();
  lab.advance(2000);
  const cluster: ClusterSnapshot = lab.frame().cluster!;
  const leader = cluster.nodes.find((node) => node.id === cluster.leader)!;
  const follower = cluster.nodes.find((node) => node.role === 'follower')!;

  it('gives the process state priority over the role', () => {
    expect(nodeState({ ...leader, process: 'paused' }, leader.id)).toBe('paused');
    expect(nodeState({ ...leader, process: 'crashed' }, leader.id)).toBe('crashed');
    expect(nodeState(leader, leader.id)).toBe('leader');
  });

  it('distinguishes a stale leader from the current leader', () => {
    expect(nodeState(leader, follower.id)).toBe('oldLeader');
    expect(nodeState(leader, null)).toBe('leader');
  });

  it('shows a candidate that lost as a follower, with the lost election beside its role', () => {
    const lost = { ...follower, leader: null, lostElection: true };
    const drawn = (node: NodeSnapshot) =>
      ringNodes({ ...cluster, nodes: [node] }, ringLayout([node.id], 864, 420).places, new Set())[0];
    expect(drawn(lost)).toMatchObject({ state: 'follower', lostElection: true });
    expect(drawn({ ...lost, process: 'crashed' })).toMatchObject({ state: 'crashed', lostElection: false });
    expect(describeNode(lost, cluster, false)).toContain(
      'follower, rejected by a majority, waiting for its next timeout',
    );
  });

  it('names the role of a node that asks for pre-votes', () => {
    expect(describeNode({ ...follower, role: 'preCandidate' }, cluster, false)).toContain(', pre-candidate,');
  });

  it('counts votes of candidates only', () => {
    expect(votesOf(follower, cluster)).toBeNull();
    expect(votesOf({ ...follower, role: 'candidate', votesGranted: [1, 2] }, cluster)).toEqual({
      granted: [1, 2],
      needed: 3,
      of: 5,
    });
  });

  it('shows how much of the log a learner has, and excludes it from majorities', () => {
    const learner = { ...follower, isLearner: true, commitIndex: 0, lastLogIndex: 64 } as const;
    const before = { ...leader, commitIndex: 100 };
    const learning = { ...cluster, nodes: [before, { ...follower, commitIndex: 90 }, learner] };
    expect(nodeState(learner, leader.id)).toBe('learner');
    expect(learnt(learner, learning.nodes)).toBe(0.64);
    expect(learnt(before, learning.nodes)).toBeNull();
    expect(votersOf(learning).length).toBe(2);
    expect(describeNode(learner, learning, false)).toContain('has 64% of the log, non-voting');
  });

  it('drains its arc from full to empty over its election timeout', () => {
    const timed = { ...follower, electionFromMs: 1000, electionDeadlineMs: 1200 };
    expect([900, 1000, 1150, 1200, 1300].map((t) => timeoutLeft(timed, t))).toEqual([1, 1, 0.25, 0, 0]);
    expect(timeoutLeft({ ...timed, electionDeadlineMs: 1000 }, 1000)).toBe(0);
    expect(timeoutLeft(leader, 1000)).toBeNull();
    expect(timeoutLeft({ ...timed, process: 'crashed' }, 1000)).toBeNull();
  });

  it('has a text description', () => {
    expect(describeNode(leader, cluster, false)).toMatch(
      /^Node [A-E], leader, term 1, commit index \d+, process \d+$/,
    );
    expect(describeNode({ ...follower, process: 'crashed', pid: null }, cluster, true)).toMatch(
      /crashed, isolated, .*, no process$/,
    );
  });

  it('uses distinct shapes for votes, entries and heartbeats', () => {
    const kinds = ['heartbeat', 'append', 'appendOk', 'requestVote', 'voteGranted', 'voteRefused'] as const;
    expect(new Set(kinds.map(shapeOf)).size).toBe(kinds.length);
  });
});

describe('the menu of a node', () => {
  const lab = new FakeLab();
  lab.advance(2000);
  const snapshot = (): ClusterSnapshot => lab.cluster!.snapshot();
  const leader = lab.cluster!.leader!.id;
  const follower = leader === 1 ? 2 : 1;
  const titles = (id: number, why: string | null = null) =>
    nodeMenu(snapshot(), id, why).map((item) => `${item.title}${item.blocked === null ? '' : ' ✕'}`);

  it('offers every action for a follower', () => {
    expect(titles(follower)).toEqual([
      'Crash',
      'Pause',
      'Isolate',
      'Campaign now',
      'Transfer leadership here',
      'Timeout range…',
      'Slow disk…',
      'Wipe disk…',
      'Remove from the cluster',
    ]);
  });

  it('shows a slow disk’s delay, which is also announced to screen readers', async () => {
    const delay = { kind: 'uniform', minMs: 5, maxMs: 20 } as const;
    await lab.act({ type: 'slowDisk', node: follower, delay });
    const slow = nodeMenu(snapshot(), follower, null).find((item) => item.title === 'Slow disk…');
    expect(slow?.hint).toBe('uniform 5–20 ms');
    const node = snapshot().nodes.find(({ id }) => id === follower)!;
    expect(describeNode(node, snapshot(), false)).toContain('slow disk, uniform 5–20 ms per write');
    await lab.act({ type: 'slowDisk', node: follower, delay: null });
  });

  it('describes an empirical disk delay by its sample count and median', async () => {
    const samplesMs = Array.from({ length: 100 }, (_, i) => i);
    await lab.act({ type: 'slowDisk', node: follower, delay: { kind: 'empirical', samplesMs } });
    const slow = nodeMenu(snapshot(), follower, null).find((item) => item.title === 'Slow disk…');
    expect(slow?.hint).toBe('100 samples with median 49 ms (p99 98)');
    const node = snapshot().nodes.find(({ id }) => id === follower)!;
    expect(describeNode(node, snapshot(), false)).toContain(
      'slow disk, 100 samples with median 49 ms (p99 98) per write',
    );
    await lab.act({ type: 'slowDisk', node: follower, delay: null });
  });

  it('offers no disk wipe if nothing is stored on disk', () => {
    const memory = snapshot();
    const settings = { ...memory.settings, durability: 'memory' as const };
    const wipe = nodeMenu({ ...memory, settings }, follower, null).find(
      ({ title }) => title === 'Wipe disk…',
    );
    expect(wipe?.blocked).toBe('Nothing is kept on disk.');
  });

  it('disables campaigning and leadership transfer for the leader', () => {
    expect(titles(leader)).toContain('Campaign now ✕');
    expect(titles(leader)).toContain('Transfer leadership here ✕');
  });

  it('explains why a platform cannot pause another system’s members, but can pause built-in nodes', () => {
    const blockedOf = (cluster: ClusterSnapshot) =>
      nodeMenu(cluster, follower, 'Windows has no SIGSTOP.').find(({ title }) => title === 'Pause')?.blocked;
    expect(blockedOf({ ...snapshot(), system: 'etcd' })).toBe('Windows has no SIGSTOP.');
    expect(blockedOf(snapshot())).toBeNull();
  });

  it('replaces each active fault’s action with the action that undoes it', async () => {
    await lab.act({ type: 'crash', node: follower });
    expect(titles(follower)[0]).toBe('Restart');
    await lab.act({ type: 'restart', node: follower });
    await lab.act({ type: 'pause', node: follower });
    expect(titles(follower)[1]).toBe('Resume');
    await lab.act({ type: 'resume', node: follower });
    await lab.act({ type: 'isolate', node: follower });
    expect(titles(follower)[2]).toBe('Rejoin');
    expect(nodeLinksMenu(snapshot(), follower).every((item) => item.title.startsWith('Restore'))).toBe(true);
    await lab.act({ type: 'heal' });
    expect(nodeLinksMenu(snapshot(), follower).every((item) => item.title.startsWith('Cut'))).toBe(true);
  });

  it('cuts and restores a link by menu and by dragging, in one or both directions', async () => {
    expect(linkMenu(snapshot(), 1, 2).map((item) => item.title)).toEqual([
      'Cut both ways',
      'Cut A → B only',
      'Cut B → A only',
      'Loss, latency, duplication…',
    ]);
    const oneWay = dragAction(snapshot(), 1, 2, true);
    expect(oneWay).toEqual({ type: 'cut', from: 1, to: 2, both: false });
    await lab.act(oneWay);
    expect(
      linkMenu(snapshot(), 1, 2)
        .map((item) => item.title)
        .slice(0, 3),
    ).toEqual(['Restore both ways', 'Restore A → B only', 'Cut B → A only']);
    expect(dragAction(snapshot(), 2, 1, false)).toEqual({ type: 'mend', from: 2, to: 1, both: true });
    expect(dragAction(snapshot(), 2, 1, true)).toEqual({ type: 'cut', from: 2, to: 1, both: false });
  });
});
