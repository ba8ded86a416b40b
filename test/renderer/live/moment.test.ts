import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { useLabStore } from '../../../src/renderer/state/cluster/labStore';
import { useMomentStore } from '../../../src/renderer/state/cluster/momentStore';
import { lastElection } from '../../../src/renderer/state/cluster/lastElection';
import type { Role, StampedFact } from '../../../src/shared/cluster/facts';
import { drawLoop, type Drawing } from '../../../src/renderer/basics/drawLoop';
import { FakeLab } from '../fakeLab';

const FRAME_MS = 33;

let fake: FakeLab;
let lab: ReturnType<typeof useLabStore>;
let moment: ReturnType<typeof useMomentStore>;

beforeEach(() => {
  setActivePinia(createPinia());
  fake = new FakeLab({ settings: { latency: { kind: 'fixed', ms: 5 } } });
  // The window's clock runs on between frames, so real time would move it by as long as the test takes.
  vi.spyOn(performance, 'now').mockImplementation(() => fake.nowMs);
  lab = useLabStore();
  moment = useMomentStore();
  lab.connect(fake.connect);
});

/** Lets the lab's time pass and tells the window of it, frame by frame. */
async function pass(ms: number): Promise<void> {
  for (let t = 0; t < ms; t += FRAME_MS) {
    fake.advance(FRAME_MS);
    await fake.tell();
  }
}

/** A leader crashes and another follows it. */
async function crash(): Promise<{ readonly crashed: number; readonly next: number }> {
  await pass(600);
  const crashed = fake.cluster!.leader!.id;
  await fake.act({ type: 'crashLeader' });
  await pass(900);
  return { crashed, next: fake.cluster!.leader!.id };
}

describe('a paused view', () => {
  it('steps back through past node states, and forward again to the newest', async () => {
    const { crashed, next } = await crash();
    lab.pauseView();
    expect(lab.cluster?.leader).toBe(next);

    const told: string[] = [];
    while (lab.cluster?.leader !== crashed && !moment.isFirst) {
      moment.move(-1);
      told.push(moment.words ?? '');
    }
    expect(lab.cluster?.leader).toBe(crashed);
    expect(told).toContainEqual(expect.stringMatching(/gets a majority and becomes leader in term \d+$/));
    expect(told).toContainEqual(expect.stringMatching(/for its vote in term \d+; . grants it$/));

    for (let i = 1; i < told.length; i += 1) moment.move(1);
    expect(moment.isLast).toBe(true);
    expect(lab.cluster?.leader).toBe(next);
  });

  it('replays the last election in slow motion, then returns to the moment it showed', async () => {
    const { next } = await crash();
    lab.pauseView();
    const drawn = new Set<Drawing>();
    vi.spyOn(drawLoop, 'add').mockImplementation((drawing) => {
      drawn.add(drawing);
      return () => {
        drawn.delete(drawing);
      };
    });
    let nowMs = performance.now();
    vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    moment.replay();
    const told = new Set<string | null>();
    const began = nowMs;
    while (drawn.size > 0) {
      nowMs += 100;
      for (const drawing of drawn) drawing.draw(nowMs);
      told.add(moment.words);
    }
    expect(nowMs - began).toBeGreaterThan(4000);
    expect([...told]).toContainEqual(expect.stringMatching(/starts an election/));
    expect(moment.playing).toBe(false);
    expect(moment.position).toBeNull();
    expect(lab.cluster?.leader).toBe(next);
  });

  it.each([
    { preVote: true, frameMs: FRAME_MS },
    { preVote: false, frameMs: 1500 },
  ])('narrates no term that the nodes on screen have not reached: %j', async ({ preVote, frameMs }) => {
    await fake.retune({ preVote, checkQuorum: preVote });
    await pass(1000);
    await fake.act({ type: 'partitionLeader' });
    for (let t = 0; t < 1500; t += frameMs) {
      fake.advance(frameMs);
      await fake.tell();
    }
    const told: { words: string; shown: number }[] = [];
    moment.skip(-1);
    for (let last = -1; moment.position !== last;) {
      last = moment.position!;
      told.push({ words: moment.words!, shown: lab.cluster!.term });
      moment.skip(-1);
    }
    expect(told.map(({ words }) => words).join()).toContain(preVote ? 'pre-vote' : 'election in term 2');
    expect(told.filter(({ words, shown }) => Number(/term (\d+)/.exec(words)?.[1]) > shown)).toEqual([]);
  });

  it('skips heartbeats and entries when stepping to election events', async () => {
    await crash();
    const told: (string | null)[] = [];
    moment.skip(-1);
    for (let last = -1; moment.position !== last;) {
      last = moment.position ?? -1;
      told.push(moment.words);
      moment.skip(-1);
    }
    expect(lab.viewPaused).toBe(true);
    expect(told[0]).toMatch(/majority|its vote/);
    expect(told.filter((words) => / heartbeat | entries | log matches/.test(words ?? ''))).toEqual([]);
  });

  it('shows that messages to a crashed node do not arrive', async () => {
    const { crashed, next } = await crash();
    lab.pauseView();
    const toCrashed = moment.walk?.messages.filter(({ from, to }) => from === next && to === crashed) ?? [];
    expect(toCrashed.at(-1)?.arrivedMs).toBeNull();
    expect(toCrashed.at(0)?.arrivedMs).not.toBeNull();
  });

  it('goes back one minute, and shows no event without its messages', async () => {
    await pass(70_000);
    lab.pauseView();
    const { fromMs, toMs, messages } = moment.walk!;
    expect(toMs - fromMs).toBeGreaterThan(59_000);
    expect(toMs - fromMs).toBeLessThan(61_000);
    expect(messages[0]!.sentMs).toBeLessThan(fromMs);
  });

  it('loses no events that happen during the pause', async () => {
    const { crashed } = await crash();
    moment.move(-1);
    await fake.act({ type: 'restartAll' });
    await pass(500);
    expect(lab.cluster?.nodes[crashed - 1]?.process).toBe('crashed');
    lab.pauseView();
    expect(lab.cluster?.nodes[crashed - 1]?.process).toBe('running');
    expect(lab.view.events.some(({ text }) => text.includes('is back in term'))).toBe(true);
    expect(lab.buffers.clock.at(performance.now())).toBe(fake.nowMs);
  });

  it('can be opened at any moment of the last minute, with a caption giving the reason', async () => {
    const { crashed } = await crash();
    moment.pauseAt(fake.nowMs - 1000, 'Two nodes lead term 4.');
    expect(moment.words).toBe('Two nodes lead term 4.');
    expect(lab.cluster?.leader).toBe(crashed);
    await pass(300);
    moment.pauseAt(fake.nowMs - 200, 'Another.');
    expect(lab.cluster?.leader).toBe(fake.cluster!.leader!.id);
    moment.move(-1);
    expect(moment.words).not.toBe('Another.');
  });
});

describe('the election to replay', () => {
  const becomes = (atMs: number, node: number, role: Role, term: number): StampedFact => ({
    atMs,
    node,
    fact: { type: 'roleChanged', role, term, reason: role === 'leader' ? 'electionWon' : 'electionTimeout' },
  });
  const won = [becomes(100, 5, 'candidate', 1), becomes(130, 5, 'leader', 1)];
  const split = [
    becomes(900, 1, 'candidate', 2),
    becomes(2000, 1, 'candidate', 3),
    becomes(2001, 2, 'candidate', 3),
  ];
  const refusal = { kind: 'voteRefused', from: 2, to: 1, term: 3, sentMs: 2015, arrivedMs: 2030 } as const;
  const spanOf = (facts: readonly StampedFact[], hasLeader: boolean) => {
    const clip = lastElection(facts, [refusal], hasLeader);
    return clip && [Math.round(clip.fromMs), Math.round(clip.toMs)];
  };

  it('is the latest split vote while there is no leader, not the win before it', () => {
    expect(spanOf([...won, ...split], false)).toEqual([1998, 2032]);
  });

  it('is the win while its leader lasts, or while no other election has started', () => {
    expect(spanOf([...won, ...split], true)).toEqual([98, 132]);
    expect(spanOf(won, false)).toEqual([98, 132]);
    expect(spanOf([], false)).toBeNull();
  });
});
