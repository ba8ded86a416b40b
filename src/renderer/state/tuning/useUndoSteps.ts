import { computed, shallowRef } from 'vue';
import { same } from '../../../shared/basics/same';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { OwnConditions } from '../../../shared/experiment/ownConditions';
import { NO_FAULTS, sameSetup } from '../../../shared/pools/setup';
import type { Goals } from '../../../shared/predict/goals';
import { startable } from '../cluster/draft';
import { useLabStore } from '../cluster/labStore';
import { useReplacementStore } from '../cluster/replacementStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import type { MeasurementOptions } from '../measurement/options';
import { useToastStore } from '../view/toastStore';
import type { PanelState, useEdits } from './useEdits';

const MOST_STEPS = 30;

/** The faults, goals and measurement options that a change overwrites along with the settings. */
export interface Overwritten {
  /** The faults of the cluster that the change replaces. Undefined if that cluster keeps running. */
  readonly faults?: OwnConditions;
  readonly goals?: Goals;
  readonly options?: Partial<MeasurementOptions>;
}

/** The state before one change of the settings. */
interface Step extends PanelState {
  readonly overwritten: Overwritten;
  /** ID of the last toast before the change, which orders the step among the toasts that offer Undo. */
  readonly afterToast: number;
}

/** Keeps one undo step for each change of the settings, whether this window, another one or the lab made it. */
export function useUndoSteps(edits: ReturnType<typeof useEdits>) {
  const lab = useLabStore();
  const measurement = useMeasurementStore();
  const replacement = useReplacementStore();
  const toasts = useToastStore();
  const steps = shallowRef<readonly Step[]>([]);

  /** The step that `undo` returns to. An edit that changed nothing, or that the lab refused, is passed over. */
  const last = computed(() => steps.value.findLast((step) => hasEffect(step, edits.state.value)));

  /** The reason why no step can be undone now, or null. */
  const blocked = computed(() => {
    if (lab.connection.kind !== 'connected') return 'The lab is not connected.';
    if (lab.scenario !== null) return 'A scenario is open: leave it to undo a settings change.';
    if (measurement.running) return 'A measurement is running.';
    if (edits.isStarting.value) return 'The cluster is starting.';
    return last.value === undefined ? 'There is no settings change to undo.' : null;
  });

  function add(before: PanelState, overwritten: Overwritten = {}): void {
    const end = steps.value.findLastIndex((step) => hasEffect(step, before)) + 1;
    const step = { ...before, overwritten, afterToast: toasts.lastId };
    steps.value = [...steps.value.slice(0, end), step].slice(-MOST_STEPS);
  }

  /** Records the present state as a step. Call it before changing the settings. */
  function begin(overwritten?: Overwritten): void {
    add(edits.state.value, overwritten);
  }

  /** Removes `overwritten` from the step of a change that failed. */
  function abandon(overwritten: Overwritten): void {
    steps.value = steps.value.map((step) =>
      step.overwritten === overwritten ? { ...step, overwritten: {} } : step,
    );
  }

  /** Adding or removing a node acts on the cluster like a fault, so undoing an earlier edit must not revert it. */
  function keepMembership(before: ClusterSettings, after: ClusterSettings): void {
    const lastReplacement = steps.value.findLastIndex(
      ({ settings, overwritten }) => settings.nodes !== before.nodes || overwritten.faults !== undefined,
    );
    steps.value = steps.value.map((step, at) =>
      at > lastReplacement ? { ...step, settings: withMembership(step.settings, before, after) } : step,
    );
  }

  edits.onOutsideChange((before, after) => {
    if (before.system === after.system && before.settings.nodes !== after.settings.nodes)
      keepMembership(before.settings, after.settings);
    else if (!sameState(before, after)) add(before);
  });

  async function undo(): Promise<void> {
    const step = last.value;
    if (blocked.value !== null) toasts.problem(blocked.value);
    if (blocked.value !== null || step === undefined) return;
    const { faults, goals, options } = step.overwritten;
    const at = steps.value.indexOf(step);
    steps.value = steps.value.slice(0, at);
    const isUndone =
      faults !== undefined || edits.needsStartFor(step)
        ? (await replacement.allow('Undoing this change starts a new cluster.')) &&
          (await edits.replace({ ...startable(step.settings), system: step.system }, faults))
        : await edits.returnTo(step);
    if (isUndone) {
      Object.assign(measurement.options, options);
      if (goals) measurement.goals = goals;
    } else steps.value = steps.value.toSpliced(at, 0, step);
  }

  return { last, blocked, begin, abandon, undo };
}

function sameState(a: PanelState, b: PanelState): boolean {
  const setupOf = ({ system, settings }: PanelState) => ({
    system,
    settings: startable(settings),
    own: NO_FAULTS,
  });
  return sameSetup(setupOf(a), setupOf(b));
}

function hasEffect(step: Step, now: PanelState): boolean {
  const { faults, goals, options = {} } = step.overwritten;
  return (
    faults !== undefined || goals !== undefined || Object.keys(options).length > 0 || !sameState(step, now)
  );
}

/** Carries a change of membership over to earlier settings. A removal renumbers the sites and the ranges per node. */
function withMembership(
  earlier: ClusterSettings,
  before: ClusterSettings,
  after: ClusterSettings,
): ClusterSettings {
  return startable({
    ...earlier,
    nodes: after.nodes,
    ...(same(earlier.places, before.places) && { places: after.places }),
    ...(same(earlier.nodeTimeouts, before.nodeTimeouts) && { nodeTimeouts: after.nodeTimeouts }),
  });
}
