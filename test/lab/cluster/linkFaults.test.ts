import { describe, expect, it } from 'vitest';
import {
  conditionLink,
  cutLink,
  isSeparated,
  isCut,
  isolateNode,
  linkSnapshots,
  mendLink,
  NO_FAULTS,
  partition,
  rejoinNode,
  rulesOf,
  type LinkFaults,
} from '../../../src/lab/cluster/linkFaults';
import { serverIds } from '../../../src/shared/basics/ids';

const servers = serverIds(5);
const settings = { latency: { kind: 'fixed', ms: 2 }, loss: 0.01, lossBursts: null } as const;

function cutLinks(faults: LinkFaults): string[] {
  return linkSnapshots(faults, servers)
    .filter((link) => link.cut)
    .map((link) => `${link.from}>${link.to}`);
}

describe('links', () => {
  it('without faults, every link has the cluster’s settings', () => {
    expect(linkSnapshots(NO_FAULTS, servers)).toEqual([]);
    expect(rulesOf(NO_FAULTS, 2, servers, settings)).toEqual(
      [1, 3, 4, 5].map((to) => ({
        to,
        cut: false,
        loss: 0.01,
        lossBursts: null,
        delay: settings.latency,
        duplicate: 0,
      })),
    );
  });

  it('a cut is one way', () => {
    const faults = cutLink(NO_FAULTS, 1, 2);
    expect(isCut(faults, 1, 2)).toBe(true);
    expect(isCut(faults, 2, 1)).toBe(false);
    expect(cutLinks(mendLink(faults, 1, 2, servers))).toEqual([]);
  });

  it('isolation cuts both ways of every link of the node, and rejoining leaves other cuts alone', () => {
    const faults = isolateNode(cutLink(cutLink(NO_FAULTS, 1, 2), 3, 4), 1);
    expect(cutLinks(faults)).toEqual(['1>2', '1>3', '1>4', '1>5', '2>1', '3>1', '3>4', '4>1', '5>1']);
    expect(cutLinks(rejoinNode(faults, 1, servers))).toEqual(['1>2', '3>4']);
  });

  it('two isolated nodes stay apart when only one rejoins', () => {
    const faults = rejoinNode(isolateNode(isolateNode(NO_FAULTS, 1), 2), 1, servers);
    expect(isCut(faults, 1, 2)).toBe(true);
    expect(isCut(faults, 1, 3)).toBe(false);
  });

  it('a node that a partition has left alone rejoins the others', () => {
    const alone = partition(NO_FAULTS, [[1]], servers);
    expect(isSeparated(alone, 1, servers)).toBe(true);
    expect(cutLinks(rejoinNode(alone, 1, servers))).toEqual([]);
    expect(cutLinks(rejoinNode(isolateNode(alone, 1), 1, servers))).toEqual([]);
  });

  it('a node that was isolated within a partition comes back to its side of it', () => {
    const faults = partition(NO_FAULTS, [[1, 2]], servers);
    expect(rejoinNode(isolateNode(faults, 1), 1, servers)).toEqual(faults);
  });

  it('a node whose links were cut one by one rejoins all but those who are isolated themselves', () => {
    const faults = isolateNode(cutLink(cutLink(NO_FAULTS, 1, 2), 3, 1), 5);
    expect(cutLinks(rejoinNode(faults, 1, servers))).toEqual(cutLinks(isolateNode(NO_FAULTS, 5)));
    expect(isSeparated(isolateNode(NO_FAULTS, 5), 1, servers)).toBe(false);
  });

  it('a node left alone by the others’ isolation rejoins them, and they stay apart from each other', () => {
    const three = serverIds(3);
    const faults = isolateNode(isolateNode(NO_FAULTS, 1), 2);
    expect(isSeparated(faults, 3, three)).toBe(true);
    expect(linkSnapshots(rejoinNode(faults, 3, three), three).map(({ from, to }) => [from, to])).toEqual([
      [1, 2],
      [2, 1],
    ]);
  });

  it('a partition cuts between groups, and servers in no group form one more', () => {
    const faults = partition(NO_FAULTS, [[1, 2], [3]], servers);
    expect(isCut(faults, 1, 2)).toBe(false);
    expect(isCut(faults, 4, 5)).toBe(false);
    expect(isCut(faults, 3, 4)).toBe(true);
    expect(isCut(faults, 5, 1)).toBe(true);
    expect(cutLinks(partition(faults, [[1, 2, 3, 4, 5]], servers))).toEqual([]);
  });

  it('servers that a partition puts in one group reach each other, whatever kept them apart', () => {
    const faults = isolateNode(cutLink(cutLink(NO_FAULTS, 1, 2), 3, 4), 5);
    expect(cutLinks(partition(faults, [servers], servers))).toEqual([]);
    const led = partition(faults, [[1]], servers);
    expect(isCut(led, 3, 4)).toBe(true);
    expect(isCut(led, 5, 2)).toBe(true);
  });

  it('one link of a partition or an isolation can be mended; the rest stays cut', () => {
    const faults = mendLink(isolateNode(partition(NO_FAULTS, [[1]], servers), 5), 5, 1, servers);
    expect(isCut(faults, 5, 1)).toBe(false);
    expect(isCut(faults, 1, 5)).toBe(true);
    expect(isCut(faults, 2, 5)).toBe(true);
    expect(isCut(faults, 1, 2)).toBe(true);
    expect(isCut(rejoinNode(faults, 5, servers), 2, 5)).toBe(false);
  });

  it('a link’s own conditions override the cluster’s field by field, and null resets a field', () => {
    const own = conditionLink(NO_FAULTS, 1, 3, { loss: 0.1, delay: null, duplicate: 0.05 });
    expect(rulesOf(own, 1, servers, settings)[1]).toEqual({
      to: 3,
      cut: false,
      loss: 0.1,
      lossBursts: null,
      delay: settings.latency,
      duplicate: 0.05,
    });
    expect(linkSnapshots(own, servers)).toEqual([
      { from: 1, to: 3, cut: false, conditions: { loss: 0.1, duplicate: 0.05 } },
    ]);
    const back = conditionLink(own, 1, 3, { loss: null, delay: null, duplicate: null });
    expect(linkSnapshots(back, servers)).toEqual([]);
  });
});
