import { computed } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import type { JudgedComparison } from '../../../shared/contract/calls';
import { rangesTable } from '../../../shared/pools/tables';
import { testedOnLive, type Setup } from '../../../shared/pools/setup';
import { liveRequest } from '../../../shared/predict/liveRequest';
import type { NoteOrigin } from '../../../shared/report/designNote';
import { resultsInName } from '../../../shared/results/exportName';
import { MOST_COMPARED } from '../../../shared/results/runs/comparison';
import { useLabStore } from '../cluster/labStore';
import { fileNameFor } from '../export/fileContent';
import { useSaving } from '../export/saving';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useToastStore } from '../view/toastStore';
import { useCurveStore } from './curveStore';
import { useFailuresStore } from './failuresStore';
import { liveNotePage, type Part } from './liveNote';
import { useResultsStore } from './resultsStore';
import type { TableRow } from './tableRows';
import { useTableStore } from './tableStore';
import { useViewsStore } from './viewsStore';

const orWhyNone = <Content>(pending: Promise<Content>): Promise<Part<Content>> =>
  pending.catch((error: unknown) => ({ whyNone: messageOf(error) }));

/** Returns the request to compare the measured rows that are runs, or null if fewer than two are. */
function comparisonOf(ranked: readonly TableRow[]): JudgedComparison | null {
  const pools = ranked
    .flatMap(({ measured }) => measured ?? [])
    .filter(({ parts }) => parts.every(({ of }) => 'runId' in of))
    .slice(0, MOST_COMPARED);
  const [baseline, second] = pools;
  if (baseline === undefined || second === undefined) return null;
  const pooled = pools.map(({ parts }) => parts.map(({ id }) => id));
  return { runIds: pools.map(({ id }) => id), baseline: baseline.id, trials: 'all', pooled };
}

/** Saves Live's table and its design note. Both are for the settings at the time of the call, whatever is still pending. */
export function useLiveExports() {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const table = useTableStore();
  const results = useResultsStore();
  const curve = useCurveStore();
  const views = useViewsStore();
  const failures = useFailuresStore();
  const saving = useSaving();

  const measured = computed(() => table.rows.flatMap((row) => row.measured ?? []));
  /** Whether the table has figures, or will have. Until the stored runs arrive, a measured row would pass for predicted. */
  const hasTable = computed(() => {
    if (measured.value.length > 0) return true;
    return !results.isLoading && table.rows.some(({ forecast }) => forecast?.usual ?? !table.isComplete);
  });
  const clusterName = (setup: Setup): string => resultsInName([testedOnLive(setup)]);

  function saveTable(): void {
    const [setup, { goals }] = [tuning.healthy, measurement];
    const name =
      measured.value.length > 0
        ? `ranges ${resultsInName(measured.value)}`
        : `predicted ranges ${clusterName(setup)}`;
    saving.saveTable(
      name,
      table.obtain().then(({ rows }) => rangesTable(rows, goals, setup)),
    );
  }

  async function notePage(origin: NoteOrigin): Promise<string> {
    const request = liveRequest(tuning.wanted, measurement.goals);
    const [compared, settling] = [comparisonOf(table.ranked), table.obtain()];
    const [settled, width, minimum, ofFailures, advice, comparison] = await Promise.all([
      settling,
      orWhyNone(curve.obtainChart(settling)),
      orWhyNone(views.tradeOff.demand()),
      orWhyNone(failures.obtainTables()),
      orWhyNone(views.whole.demand()),
      compared && orWhyNone(lab.lab().compareRuns(compared)),
    ]);
    const { recommendation, whyNone } = settled.evidence;
    if (recommendation === null && whyNone === null)
      throw new Error(
        'The verdict was not calculated, because a measurement began. Export it again afterwards.',
      );
    const isPartial = [width, minimum, ofFailures, advice].some((part) => 'whyNone' in part);
    if (isPartial && (measurement.starting || measurement.running))
      useToastStore().problem('The design note lacks some of its views, because a measurement began.');
    return liveNotePage(
      {
        ...settled,
        request: recommendation?.ofSystem?.request ?? request,
        width,
        minimum,
        failures: ofFailures,
        advice,
        comparison,
      },
      origin,
    );
  }

  function saveNote(origin: NoteOrigin): void {
    saving.saveText(fileNameFor(`design note ${clusterName(tuning.healthy)}`, 'html'), notePage(origin));
  }

  return {
    hasTable,
    measured,
    saveTable,
    saveNote,
  };
}
