import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { StampedFact } from '../../../shared/cluster/facts';
import { firstIndex } from '../../../shared/delays/histogram';
import { isNotable, stepInWords, stepsOf, type Step } from './steps';
import { drawLoop } from '../../basics/drawLoop';
import type { Past } from './history';
import { useLabStore } from './labStore';
import { isCandidacy, lastElection } from './lastElection';
import { viewAt } from './moment';
import { PastMessages } from './pastMessages';

/** Minimum time for which each message is drawn during a replay, ms. */
const DRAWN_FOR_MS = 500;

/** The recorded last minute, prepared for stepping through in a paused view. */
interface Walk extends Past {
  readonly fromMs: number;
  /** Lab time at which the view was paused, ms. */
  readonly toMs: number;
  /** Facts of all nodes, in chronological order. */
  readonly facts: readonly StampedFact[];
  readonly steps: readonly Step[];
}

export const useMomentStore = defineStore('moment', () => {
  const lab = useLabStore();
  const walk = shallowRef<Walk | null>(null);
  /** Index of the displayed step, or null if the view shows the moment of pausing. */
  const position = ref<number | null>(null);
  const playing = ref(false);
  /** Explanation of an automatic pause, or null if the user paused or moved the view. */
  const reason = ref<string | null>(null);
  let stopDrawing: (() => void) | null = null;

  watch(
    () => lab.viewPaused,
    (paused) => {
      position.value = null;
      reason.value = null;
      walk.value = paused ? walkThrough(lab.history.copy(), nowMs()) : null;
      halt();
    },
    { flush: 'sync' },
  );

  const nowMs = (): number => lab.buffers.clock.at(performance.now()) ?? 0;
  const step = computed(() => (position.value === null ? null : (walk.value?.steps[position.value] ?? null)));
  /** Caption for the displayed moment, or null. During a replay, routine replication messages are skipped. */
  const words = computed(() => {
    if (reason.value !== null) return reason.value;
    if (walk.value === null || position.value === null) return null;
    const { steps, facts } = walk.value;
    const told = playing.value ? steps.slice(0, position.value + 1).findLast(isNotable) : step.value;
    return told ? stepInWords(told, facts) : null;
  });
  const atMs = computed(() => step.value?.atMs ?? walk.value?.toMs ?? 0);
  const isFirst = computed(() => position.value === 0 || (walk.value?.steps.length ?? 0) === 0);
  const isLast = computed(
    () => position.value === null || position.value === (walk.value?.steps.length ?? 0) - 1,
  );

  /** Shows the next or previous step that satisfies `isWanted`, pausing the view first if necessary. */
  function move(by: 1 | -1, isWanted: (step: Step) => boolean = () => true): void {
    halt();
    if (!lab.viewPaused) lab.pauseView();
    const steps = walk.value?.steps ?? [];
    let at = (position.value ?? steps.length) + by;
    for (let next = steps[at]; next !== undefined && !isWanted(next); next = steps[at]) at += by;
    show(at);
  }

  /** Shows the next or previous notable step, skipping heartbeats and replication messages. */
  function skip(by: 1 | -1): void {
    move(by, isNotable);
  }

  function goTo(ms: number): void {
    halt();
    const at = walk.value === null ? -1 : indexAt(walk.value.steps, ms);
    if (at >= 0) show(at);
  }

  /**
   * Pauses the view at lab time `ms` within the last minute, such as a rule violation, with `why` as its caption. An
   * already paused view moves to that time.
   */
  function pauseAt(ms: number, why: string): void {
    const isKnown = walk.value !== null && ms <= walk.value.toMs;
    if (lab.viewPaused && !isKnown) lab.pauseView();
    if (!lab.viewPaused) lab.pauseView();
    goTo(ms);
    reason.value = why;
  }

  function show(index: number): void {
    const through = walk.value;
    const shown = through?.steps[index];
    if (through === null || shown === undefined) return;
    const view = viewAt(through, shown.atMs);
    if (view === null) return;
    position.value = index;
    reason.value = null;
    lab.buffers.clock.hold(shown.atMs);
    const chosen = 'message' in shown ? shown.message : null;
    lab.showPast(view, new PastMessages(through.messages, 0, chosen));
  }

  /** Whether the history contains an election to replay. Not reactive, so call it when the answer is needed. */
  function hasElection(): boolean {
    return lab.history.hasElection || (walk.value?.facts.some(isCandidacy) ?? false);
  }

  /** Replays the last election, then restores the previous view. */
  function replay(): void {
    halt();
    const wasLive = !lab.viewPaused;
    const before = position.value;
    if (wasLive) lab.pauseView();
    const through = walk.value;
    const hasLeader = (through?.frames.at(-1)?.view.latest?.leader ?? null) !== null;
    const clip = through && lastElection(through.facts, through.messages, hasLeader);
    if (through === null || clip === null) {
      if (wasLive) lab.pauseView();
      return;
    }
    const near = through.messages.filter(
      ({ sentMs }) => sentMs >= clip.fromMs - DRAWN_FOR_MS && sentMs <= clip.toMs,
    );
    const messages = new PastMessages(near, DRAWN_FOR_MS * clip.rate);
    let shownAt = -1;
    playing.value = true;
    lab.buffers.clock.play(clip.fromMs, clip.rate, performance.now());
    const draw = (): void => {
      const ms = nowMs();
      if (ms >= clip.toMs) {
        halt();
        if (wasLive) lab.pauseView();
        else if (before === null) showPaused(through);
        else show(before);
        return;
      }
      const at = indexAt(through.steps, ms);
      if (at === shownAt) return;
      shownAt = at;
      const view = viewAt(through, ms);
      if (view !== null) lab.showPast(view, messages);
      if (at >= 0) position.value = at;
    };
    stopDrawing = drawLoop.add({ intervalMs: 0, draw });
  }

  function showPaused({ toMs }: Walk): void {
    position.value = null;
    lab.buffers.clock.hold(toMs);
    lab.showPaused();
  }

  /** Stops the replay at the current step, from which the user can continue stepping. */
  function halt(): void {
    if (!playing.value) return;
    playing.value = false;
    stopDrawing?.();
    stopDrawing = null;
    if (position.value !== null) show(position.value);
  }

  return {
    walk,
    position,
    step,
    words,
    atMs,
    isFirst,
    isLast,
    playing,
    hasElection,
    move,
    skip,
    goTo,
    pauseAt,
    replay,
    halt,
  };
});

function walkThrough(past: Past | null, toMs: number): Walk | null {
  if (past === null) return null;
  const facts = past.frames.flatMap((frame) => frame.facts).sort((a, b) => a.atMs - b.atMs);
  const fromMs = past.frames[0]?.atMs ?? toMs;
  const steps = stepsOf(past.messages, facts).filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
  return { ...past, facts, steps, fromMs, toMs };
}

/** Returns the index of the last step at or before `ms`, or -1 if there is none. */
function indexAt(steps: readonly Step[], ms: number): number {
  return firstIndex(steps.length, (at) => (steps[at]?.atMs ?? Infinity) > ms) - 1;
}
