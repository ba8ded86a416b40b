import { describe, expect, it } from 'vitest';
import {
  conditionsSchema,
  DEFAULT_CONDITIONS,
  type Conditions,
} from '../../../src/shared/experiment/conditions';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { participants } from '../../../src/shared/experiment/participants';
import { unpredicted, whyNotCompared } from '../../../src/shared/predict/unpredicted';

const conditions = (given: object): Conditions => conditionsSchema.parse(given);
const cut = (...links: readonly (readonly [number, number])[]) => ({
  links: links.map(([from, to]) => ({ from, to, cut: true })),
});
const apart = (node: number) =>
  cut(
    ...[1, 2, 3, 4, 5]
      .filter((other) => other !== node)
      .flatMap((other) => [[node, other] as const, [other, node] as const]),
  );

describe('the participants of a trial', () => {
  it('are the running nodes that can lead, or are connected in both directions to one that can', () => {
    expect(participants(5, DEFAULT_CONDITIONS)).toEqual([1, 2, 3, 4, 5]);
    expect(participants(5, conditions({ down: [2] }))).toEqual([1, 3, 4, 5]);
    expect(participants(5, conditions(apart(1)))).toEqual([2, 3, 4, 5]);
    expect(participants(5, conditions(cut([1, 3], [1, 4], [5, 1])))).toEqual([1, 2, 3, 4, 5]);
    expect(participants(5, conditions(cut([1, 2], [1, 3], [1, 4], [5, 1])))).toEqual([2, 3, 4, 5]);
    expect(participants(5, conditions({ down: [2, 3], ...apart(1) }))).toEqual([]);
  });
});

describe('the conditions that a prediction omits', () => {
  it('are those of single disks and links, except those of non-participants', () => {
    const slowDisks = [{ node: 3, delay: { kind: 'fixed', ms: 40 } }];
    const nodeTimeouts = [{ node: 3, range: { minMs: 50, maxMs: 60 } }];
    expect(unpredicted(conditions({ slowDisks, nodeTimeouts, down: [4] }), 5)).toEqual(['C writes in 40 ms']);
    expect(unpredicted(conditions({ slowDisks, down: [3] }), 5)).toEqual([]);
    expect(unpredicted(conditions(apart(1)), 5)).toEqual([]);
  });

  it('include a partly cut-off server that can still disturb the others by campaigning', () => {
    const half = cut([1, 2], [1, 3], [1, 4], [5, 1]);
    expect(participants(5, conditions(half))).toEqual([2, 3, 4, 5]);
    expect(unpredicted(conditions(half), 5)).toEqual(['4 links cut']);
  });

  it('are given as the reason for not comparing real leader crashes, and only those', () => {
    const lossy = { conditions: { links: [{ from: 2, to: 3, loss: 0.1 }] } };
    expect(whyNotCompared(experimentSchema.parse(lossy))).toBe(
      'Not compared with a prediction, because the model does not cover these conditions: B→C loss 10%.',
    );
    expect(whyNotCompared(experimentSchema.parse({ ...lossy, kind: 'steady' }))).toBeNull();
    expect(whyNotCompared(experimentSchema.parse({ conditions: { down: [5] } }))).toBeNull();
  });
});
