import { defineStore } from 'pinia';
import { computed, markRaw, ref, shallowRef, watch } from 'vue';
import type { Action } from '../../../shared/cluster/action';
import { programOf } from '../../../shared/contract/bridge';
import type { Hello, LabApi, LabFrame } from '../../../shared/contract/contract';
import { messageOf } from '../../../shared/basics/errors';
import type { OpenScenarioState } from '../../../shared/scenario/progress';
import type { Connect, ConnectionState } from './connection';
import { share } from '../../basics/share';
import { useToastStore } from '../view/toastStore';
import { useViewStore } from '../view/viewStore';
import { NOTHING_YET, reduceFrame, type LabView } from './frame';
import { History } from './history';
import { LiveBuffers, type LiveSamples } from './liveBuffers';
import type { MessagesToDraw } from './messagesInFlight';

/** Alerts older than this, ms, raise no toast, because a newly connected window also receives old events. */
const ALERT_AGE_MS = 10_000;

interface Shown {
  readonly view: LabView;
  readonly buffers: LiveSamples;
}

export const useLabStore = defineStore('lab', () => {
  const toasts = useToastStore();
  const viewStore = useViewStore();
  const connection = shallowRef<ConnectionState>({ kind: 'connecting' });
  const hello = shallowRef<Hello | null>(null);
  const newest = shallowRef<LabView>(NOTHING_YET);
  const held = shallowRef<Shown | null>(null);
  /** The view at the moment of pausing, or null if the view is not paused. */
  let paused: Shown | null = null;
  const scenario = shallowRef<OpenScenarioState | null>(null);
  const lastLed = shallowRef<LabFrame['lastLed']>();
  const newestBuffers = markRaw(new LiveBuffers());
  const history = markRaw(new History());
  const frameListeners: ((frame: LabFrame) => void)[] = [];
  /**
   * Whether views keep their logs. False while logs are not watched, so that stale logs are not recorded as current.
   */
  let keepsLogs = false;
  const pausedClusterEnded = ref(false);
  let api: LabApi | null = null;

  const view = computed(() => held.value?.view ?? newest.value);
  const buffers = computed((): LiveSamples => held.value?.buffers ?? newestBuffers);
  const cluster = computed(() => view.value.cluster);
  const events = computed(() => view.value.events);
  /** Current snapshot of the live cluster, even while the view is paused or follows a measured cluster. */
  const running = shallowRef<LabView['cluster']>(null);
  /** Whether the lab is starting a cluster, which is assumed until its first frame. */
  const isStarting = ref(true);
  /** The sentence to show while `running` is null. */
  const whyNoCluster = computed(() =>
    isStarting.value ? 'The cluster is starting.' : 'No cluster is running.',
  );
  const following = computed(() => view.value.followed !== undefined);
  /** Whether the view follows a hectic cluster, which sends few frames and is not animated between them. */
  const isHectic = computed(() => held.value === null && cluster.value?.strain === 'hectic');
  /** The newest logs of the cluster that is shown. */
  const presentLogs = computed(() => (pausedClusterEnded.value ? null : newest.value.logs));
  const viewPaused = computed(() => held.value !== null);
  /** Whether the user can follow single messages: in a paused view, in slow motion or in a scenario. */
  const isStudied = computed(
    () => viewPaused.value || (cluster.value?.slowdown ?? 1) > 1 || scenario.value !== null,
  );

  function connect(open: Connect): void {
    api = open({
      frame: (frame) => {
        receive(frame, performance.now());
        return Promise.resolve();
      },
      state: (state) => {
        connection.value = state;
        keepTime();
        if (state.kind === 'connected')
          lab()
            .hello()
            .then((answer) => (hello.value = answer), report);
      },
    });
  }

  function lab(): LabApi {
    if (api === null) throw new Error('The window is not connected to a lab yet.');
    return api;
  }

  function receive(frame: LabFrame, localMs: number): void {
    const isSame = frame.followed?.serial === newest.value.followed;
    if (!isSame) history.forget();
    // The messages and facts in a cluster's first frame may belong to the previous cluster, so drop them.
    const own = isSame ? frame : { ...frame, messages: [], facts: [] };
    const shown = { ...own, cluster: frame.followed?.cluster ?? frame.cluster };
    newestBuffers.take(own, localMs);
    const next = reduceFrame(
      isSame ? newest.value : { ...newest.value, cluster: null, leaderlessSinceMs: null },
      shown,
    );
    running.value = frame.followed ? share(running.value, frame.cluster) : next.cluster;
    isStarting.value = frame.isStarting ?? false;
    newest.value = keepsLogs || next.logs === null ? next : { ...next, logs: null };
    if (frame.cluster === null) pausedClusterEnded.value = viewPaused.value;
    history.add(shown, newest.value);
    if (frame.scenario !== undefined) scenario.value = frame.scenario;
    if (frame.lastLed !== undefined) lastLed.value = frame.lastLed;
    for (const { alert, atMs, text } of frame.events) {
      if (alert && frame.nowMs - atMs < ALERT_AGE_MS) toasts.problem(text);
    }
    for (const listener of frameListeners) listener(frame);
  }

  function keepLogs(keep: boolean): void {
    keepsLogs = keep;
  }

  function onFrame(listener: (frame: LabFrame) => void): void {
    frameListeners.push(listener);
  }

  /** Calls `listener` now if the lab is connected, and after every later connect. */
  function onConnected(listener: () => unknown): void {
    watch(
      () => connection.value.kind === 'connected',
      (connected) => connected && listener(),
      { immediate: true },
    );
  }

  function report(error: unknown): void {
    const choose = { label: 'Choose program…', run: () => (viewStore.programsOpen = true) };
    toasts.problem(messageOf(error), programOf(error) === undefined ? null : choose);
  }

  /** Calls the lab and shows any error as a toast. Resolves to whether the call succeeded. */
  async function attempt(ask: (lab: LabApi) => Promise<unknown>): Promise<boolean> {
    try {
      await ask(lab());
      return true;
    } catch (error) {
      report(error);
      return false;
    }
  }

  const act = (action: Action): Promise<boolean> => attempt((api) => api.act(action));

  /** Pauses or resumes the view. The cluster keeps running either way. */
  function pauseView(): void {
    paused = held.value === null ? { view: newest.value, buffers: markRaw(newestBuffers.copy()) } : null;
    held.value = paused;
    pausedClusterEnded.value = false;
    keepTime();
  }

  /** Displays a past view and its messages. Does nothing unless the view is paused. */
  function showPast(view: LabView, messages: MessagesToDraw): void {
    if (held.value !== null)
      held.value = { view, buffers: markRaw({ ...held.value.buffers, messages: markRaw(messages) }) };
  }

  /** Returns a paused view to the moment at which it was paused. */
  function showPaused(): void {
    held.value = paused;
  }

  /** Freezes the displayed clock while the view is paused or the connection is lost, and resumes it otherwise. */
  function keepTime(): void {
    if (held.value !== null || connection.value.kind === 'lost')
      newestBuffers.clock.freeze(performance.now());
    else newestBuffers.clock.thaw();
  }

  return {
    connection,
    hello,
    view,
    running,
    isStarting,
    whyNoCluster,
    following,
    isHectic,
    lastLed,
    scenario,
    cluster,
    events,
    viewPaused,
    isStudied,
    presentLogs,
    keepLogs,
    buffers,
    connect,
    lab,
    receive,
    onFrame,
    onConnected,
    attempt,
    report,
    act,
    pauseView,
    history,
    showPast,
    showPaused,
  };
});
