import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { RunData, RunInfo } from '../../../shared/results/runs/run';
import type { DowntimeSpread } from '../../../shared/results/spread';
import { turns } from '../../basics/turns';
import { useLabStore } from '../cluster/labStore';

/** A pinned run, whose downtime curve is drawn behind the current measurement's. */
export interface PinnedRun extends Pick<RunData, 'runId' | 'name' | 'experiment'> {
  readonly spread: DowntimeSpread;
}

/** Maximum number of pinned runs drawn, since a small chart cannot distinguish more. The newest are chosen. */
const MOST_DRAWN = 3;

export const usePinStore = defineStore('pins', () => {
  const lab = useLabStore();
  const pinned = shallowRef<readonly PinnedRun[]>([]);
  const nextTurn = turns();

  /** Loads the curves of up to `MOST_DRAWN` pinned runs, skipping any that cannot be read. */
  async function follow(runs: readonly RunInfo[]): Promise<void> {
    const turn = nextTurn();
    const wanted = runs.filter((run) => run.pinned).slice(0, MOST_DRAWN);
    const drawn = await Promise.all(wanted.map((run) => drawnOf(run).catch(() => null)));
    if (turn.isLatest()) pinned.value = drawn.filter((run) => run !== null);
  }

  async function drawnOf({ runId, name }: RunInfo): Promise<PinnedRun | null> {
    const known = pinned.value.find((run) => run.runId === runId);
    if (known !== undefined) return { ...known, name };
    const { experiment, spread } = await lab.lab().loadRun(runId);
    return spread.steps.length === 0 ? null : { runId, name, experiment, spread };
  }

  async function unpin(runId: string): Promise<void> {
    await lab.attempt(async (api) => {
      await api.relabelRun({ runId, pinned: false });
      await follow(await api.listRuns());
    });
  }

  return { pinned, follow, unpin };
});
