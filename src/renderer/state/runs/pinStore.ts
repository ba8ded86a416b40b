import { defineStore } from 'pinia';
import { shallowRef, watch } from 'vue';
import type { RunListing } from '../../../shared/results/runs/listing';
import type { RunData, RunInfo } from '../../../shared/results/runs/run';
import type { DowntimeSpread } from '../../../shared/results/spread';
import { turns } from '../../basics/turns';
import { useLabStore } from '../cluster/labStore';
import { useRunsStore } from './runsStore';

/** Maximum number of pinned runs drawn, since a small chart cannot distinguish more. */
const MOST_PINS_DRAWN = 3;

/** A pinned run, whose downtime curve is drawn behind the current measurement's. */
export interface PinnedRun extends Pick<RunData, 'runId' | 'name' | 'experiment' | 'unknownSettings'> {
  readonly spread: DowntimeSpread;
}

export const usePinStore = defineStore('pins', () => {
  const lab = useLabStore();
  const runs = useRunsStore();
  const pinned = shallowRef<readonly PinnedRun[]>([]);
  const nextTurn = turns();

  /** Loads the curves of the pinned runs, skipping any that cannot be read. */
  async function follow(wanted: RunListing['pinned']): Promise<void> {
    const turn = nextTurn();
    const drawn = await Promise.all(wanted.map((run) => drawnOf(run).catch(() => null)));
    if (turn.isLatest()) pinned.value = drawn.filter((run) => run !== null);
  }

  async function drawnOf({ runId, name }: Pick<RunInfo, 'runId' | 'name'>): Promise<PinnedRun | null> {
    const known = pinned.value.find((run) => run.runId === runId);
    if (known !== undefined) return { ...known, name };
    const { experiment, unknownSettings = [], spread } = await lab.lab().loadRun(runId);
    return spread.steps.length === 0 ? null : { runId, name, experiment, unknownSettings, spread };
  }

  watch(() => runs.listing?.pinned.slice(0, MOST_PINS_DRAWN) ?? [], follow, { immediate: true });

  return { pinned, unpin: (runId: string) => runs.relabel({ runId, pinned: false }) };
});
