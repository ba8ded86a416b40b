import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { same } from '../../../shared/basics/same';
import type { JudgedComparison } from '../../../shared/contract/calls';
import type { Comparison } from '../../../shared/results/runs/comparison';
import { nameBesideLabel } from '../../../shared/results/runs/title';
import { winsOf } from '../../../shared/results/wins';
import { leftOutInWords } from '../../../shared/pools/pool';
import { newestFirst, runResults } from '../../../shared/pools/result';
import type { RunInfo } from '../../../shared/results/runs/run';
import { keepLoaded } from '../../basics/keepLoaded';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { standingAmong, type RangeRow } from '../../../shared/pools/rangeRows';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useResultsStore } from '../subject/resultsStore';
import { useRunsStore } from './runsStore';

export const useComparisonStore = defineStore('comparison', () => {
  const lab = useLabStore();
  const runs = useRunsStore();
  const results = useResultsStore();
  const measurement = useMeasurementStore();
  const baseline = ref('');
  const trials = ref<JudgedComparison['trials']>('all');
  const comparison = shallowRef<Comparison | null>(null);
  /** The request that `comparison` answers. */
  const answered = shallowRef<JudgedComparison | null>(null);
  const problem = shallowRef<string | null>(null);

  const described = shallowRef<{
    readonly runIds: readonly string[];
    readonly infos: readonly RunInfo[];
  } | null>(null);
  keepLoaded(
    () => runs.compared,
    async (runIds) => {
      try {
        described.value = { runIds, infos: await lab.lab().describeRuns([...runIds]) };
      } catch (error) {
        problem.value = messageOf(error);
      }
    },
  );
  /** The compared runs, or null while they are loading. */
  const infos = computed(() => (described.value?.runIds === runs.compared ? described.value.infos : null));

  /** Groups of compared runs with equal settings, to be pooled. If all runs are equal, they are compared separately. */
  const pools = computed(() => {
    const chosen = runs.compared ?? [];
    const found = results.pooled(newestFirst(runResults(infos.value ?? [], lab.hello?.machine)));
    return found.filter(({ ids }) => ids.length > 1 && ids.length < chosen.length);
  });
  const request = computed<JudgedComparison | null>((last) => {
    if (runs.compared === null || infos.value === null) return null;
    const firstOf = (runId: string) => pools.value.find(({ ids }) => ids.includes(runId))?.id ?? runId;
    const runIds = [...new Set(runs.compared.map(firstOf))];
    const pooled = pools.value.map(({ independent }) => independent.map(({ id }) => id));
    const chosen = runIds.includes(baseline.value) ? baseline.value : (runIds[0] ?? '');
    return share(last, { runIds, baseline: chosen, trials: trials.value, pooled, goals: measurement.goals });
  });

  watch(
    () => runs.compared,
    () => {
      baseline.value = '';
      trials.value = 'all';
      comparison.value = answered.value = null;
    },
    { flush: 'sync' },
  );
  watch(
    [request, () => runs.compared],
    async ([wanted]) => {
      if (wanted === null) return;
      problem.value = null;
      try {
        const answer = await lab.lab().compareRuns(wanted);
        if (wanted === request.value) [comparison.value, answered.value] = [answer, wanted];
      } catch (error) {
        if (wanted === request.value) problem.value = messageOf(error);
      }
    },
    { immediate: true },
  );

  const rows = computed(() =>
    (comparison.value?.runs ?? []).flatMap(
      ({ runId, label, runIds, downtimeMs, doubt, ...counts }): RangeRow[] => {
        const info = infos.value?.find((run) => run.runId === runId);
        if (info === undefined) return [];
        const detail = [
          nameBesideLabel({ ...info, label }),
          runIds.length > 1 && `${runIds.length} equal runs pooled`,
          answered.value?.trials === 'clean' && 'clean trials only',
          ...pools.value.filter(({ id }) => id === runId).flatMap(leftOutInWords),
        ];
        const { p50, p99 } = downtimeMs;
        const summary = {
          ...counts,
          downtimeMs: { p50: p50.value, p99: p99.value },
          downtimeIntervals: downtimeMs,
          wins: winsOf(counts.winners),
        };
        const parts = runIds.map((id) => ({ id, of: { runId: id } }));
        const measured = { ...info, of: { runId }, summary, parts };
        const { best = [], losers = [], unstable, recommended, isConfirmed } = comparison.value?.ranges ?? {};
        return [
          {
            id: runId,
            label,
            detail: detail.filter(Boolean).join('; '),
            measured,
            doubt,
            standing: standingAmong(best, losers, runId),
            isRecommended: runId === recommended,
            isConfirmed: runId === recommended && isConfirmed === true,
            isUnstable: unstable?.includes(runId),
          },
        ];
      },
    ),
  );

  /** Whether the figures for the chosen runs, baseline and trials are still missing. */
  const isPending = computed(() => infos.value === null || !same(answered.value, request.value));

  return { isPending, baseline, trials, request, comparison, problem, rows };
});
