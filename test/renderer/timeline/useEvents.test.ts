import { describe, expect, it } from 'vitest';
import { shallowRef } from 'vue';
import { replayTrial } from '../../../src/lab/replay/replayTrial';
import { useEvents } from '../../../src/renderer/widgets/timeline/useEvents';
import type { TrialTrace } from '../../../src/shared/results/trace';
import { simulated } from '../../lab/simulation/experiments';
import { threeServers } from './trace';

/** A trial in which at least two terms failed. */
function unlucky(): TrialTrace {
  const experiment = simulated({ trials: 200 }, { electionTimeoutMaxMs: 165 });
  for (let trial = 0; trial < experiment.trials; trial += 1) {
    const trace = replayTrial({ experiment }, trial);
    if (trace.record.splitTerms >= 2 && trace.record.newLeader !== null) return trace;
  }
  throw new Error('No trial had two failed terms.');
}

function opened(shown: TrialTrace) {
  const trace = shallowRef<TrialTrace | null>(null);
  const view = shallowRef({ fromMs: 0, toMs: 1 });
  const events = useEvents(() => trace.value, view);
  trace.value = shown;
  return { ...events, view };
}

describe('a timeline', () => {
  it('opens at the first failed term, explains it, and cycles through the others', () => {
    const trace = unlucky();
    const { words, view, failedTerms, nextFailed } = opened(trace);
    const [first, second] = failedTerms.value;
    expect(words.value).toMatch(/^Term 2: .* timed out within \d+ ms; no candidate got 3 votes\. /);
    expect(view.value.fromMs).toBeLessThanOrEqual(first!.fromMs);
    expect(view.value.toMs).toBeGreaterThanOrEqual(first!.toMs);
    expect(view.value.toMs - view.value.fromMs).toBeLessThan(trace.toMs - trace.fromMs);
    nextFailed();
    expect(words.value).toBe(`Term 3: ${second!.words}`);
    for (let i = 1; i < failedTerms.value.length; i += 1) nextFailed();
    expect(words.value).toBe(`Term 2: ${first!.words}`);
  });

  it('opens with the winning election in view', () => {
    const trace = unlucky();
    const { view } = opened(trace);
    expect(view.value.toMs).toBeGreaterThan(trace.record.electedMs!);
  });

  it('steps from event to event, and keeps each in view', () => {
    const { event, words, view, move } = opened(unlucky());
    const told: string[] = [];
    for (let last: unknown = undefined; event.value !== last;) {
      last = event.value;
      move(1);
      told.push(words.value);
      expect(event.value?.atMs).toBeGreaterThanOrEqual(view.value.fromMs);
      expect(event.value?.atMs).toBeLessThanOrEqual(view.value.toMs);
    }
    expect(told[0]).toMatch(/^\d+(\.\d+)? ms: .*starts an election in term 2\.$/);
    expect(told).toContainEqual(expect.stringMatching(/becomes leader in term \d+\.$/));
    move(-1);
    expect(words.value).toBe(told.at(-3));
  });

  it('of a trial without a failed term shows all of it', () => {
    const { words, view, move } = opened(threeServers());
    expect(words.value).toBe('No term failed.');
    expect(view.value).toEqual({ fromMs: 0, toMs: 300 });
    move(1);
    expect(words.value).toBe('0 ms: Crash A.');
  });
});
