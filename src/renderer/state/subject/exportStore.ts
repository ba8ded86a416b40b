import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import { plural } from '../../../shared/basics/format';
import type { TrialsOf } from '../../../shared/contract/calls';
import { electionsTable } from '../../../shared/diagnosis/electionsCsv';
import {
  poolExportKindSchema,
  trialsCsvSchema,
  type ExportKind,
  type TrialsCsv,
} from '../../../shared/results/export';
import { resultsInName } from '../../../shared/results/exportName';
import { MOST_COMPARED } from '../../../shared/results/runs/comparison';
import type { SweepExportKind } from '../../../shared/sweep/sweepData';
import { useWatchStore } from '../diagnosis/watchStore';
import { useSaving } from '../export/saving';
import { useMeasurementStore } from '../measurement/measurementStore';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { useComparisonStore } from '../runs/comparisonStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import type { RangeRow } from '../../../shared/pools/rangeRows';
import type { Source } from '../../../shared/figures/plot';
import type { Goals } from '../../../shared/predict/goals';
import { givenNameOf } from '../../../shared/results/runs/title';
import { testedOnLive } from '../../../shared/pools/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useSubjectStore } from './subjectStore';
import { useTableStore } from './tableStore';
import { manualTable, rangesTable } from '../../../shared/pools/tables';

interface Described {
  readonly title: string;
  readonly format: 'CSV' | 'JSON' | 'HTML';
  readonly about: string;
}

export interface Export extends Described {
  readonly save: () => unknown;
  readonly isPrimary?: boolean;
}

const REPORT: Described = { title: 'Report', format: 'HTML', about: 'one page to read, print or share' };

const OF_RUN: readonly (Described & { readonly kind: ExportKind })[] = [
  { kind: 'compact', title: 'Compact trials', format: 'CSV', about: 'the main columns, ready to plot' },
  { kind: 'trials', title: 'Trials', format: 'CSV', about: 'one row per trial, all columns' },
  { kind: 'terms', title: 'Terms', format: 'CSV', about: 'one row per term that had a candidate' },
  { kind: 'summary', title: 'Summary', format: 'JSON', about: 'rates with 95% CIs, quantiles' },
  { kind: 'json', title: 'Everything', format: 'JSON', about: 'experiment, summary and every trial' },
  { kind: 'report', ...REPORT },
  { kind: 'experiment', title: 'Experiment file', format: 'JSON', about: 'repeats this run' },
];

/** Selected runs may differ in any setting, so no file pools their statistics. */
const OF_SEVERAL_RUNS = OF_RUN.filter(({ kind }) => trialsCsvSchema.safeParse(kind).success);

const OF_SWEEP: readonly (Described & { readonly kind: SweepExportKind; readonly form?: TrialsCsv })[] = [
  {
    kind: 'compact',
    form: 'compact',
    title: 'Compact cells',
    format: 'CSV',
    about: 'the main columns, ready to plot',
  },
  { kind: 'cells', form: 'trials', title: 'Cells', format: 'CSV', about: 'one row per cell, all columns' },
  { kind: 'trials', title: 'Trials', format: 'CSV', about: 'one row per trial, all cells' },
  { kind: 'report', ...REPORT },
  { kind: 'sweep', title: 'Sweep file', format: 'JSON', about: 'repeats this sweep' },
];

export const useExportStore = defineStore('export', () => {
  const view = useViewStore();
  const subject = useSubjectStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const table = useTableStore();
  const comparison = useComparisonStore();
  const watched = useWatchStore();
  const { saveOffer, saveTable } = useSaving();

  const saveRun = (of: TrialsOf, kind: ExportKind) =>
    saveOffer((api) =>
      'runId' in of ? api.exportRun({ ...of, kind }) : api.exportSweepCell({ ...of, kind }),
    );

  /** Whether the user last chose a compact or a full CSV, of trials or of cells. `E` saves that form. */
  const trialsCsv = ref<TrialsCsv>('compact');
  usePreferencesStore().bind('trialsCsv', trialsCsv);

  function ofRun(of: TrialsOf, parts: readonly TrialsOf[], files = OF_RUN): Export[] {
    return files.map(({ kind, ...described }) => {
      const pooled = poolExportKindSchema.safeParse(kind).data;
      const save = () => {
        trialsCsv.value = trialsCsvSchema.safeParse(kind).data ?? trialsCsv.value;
        if (parts.length < 2 || pooled === undefined) return saveRun(of, kind);
        return saveOffer((api) => api.exportPool({ parts, kind: pooled }));
      };
      const scope = pooled === undefined ? 'largest run only' : `all ${parts.length} runs`;
      const about = parts.length < 2 ? described.about : `${described.about}; ${scope}`;
      return { ...described, about, save, isPrimary: kind === trialsCsv.value };
    });
  }

  /** Returns the exports of a table of designs and of its trials, or none if no row is measured. */
  function ofRanges(
    title: string,
    rows: readonly RangeRow[],
    completeRows = () => Promise.resolve(rows),
    goals?: Goals,
  ): Export[] {
    const parts = rows.flatMap(({ measured }) => measured?.parts.map(({ of }) => of) ?? []);
    if (parts.length === 0) return [];
    const saveRows = () => {
      const clusters = resultsInName(rows.flatMap(({ measured }) => measured ?? []));
      saveTable(
        `${title} ${clusters}`,
        completeRows().then((complete) => rangesTable(complete, goals)),
      );
    };
    const saveTrials = () => saveOffer((api) => api.exportPool({ parts, kind: 'trials' }));
    return [
      { title: 'Table', format: 'CSV', about: 'rate and downtime of each row', save: saveRows },
      { title: 'All trials', format: 'CSV', about: 'one row per trial of these runs', save: saveTrials },
    ];
  }

  const ofSubject = computed((): readonly Export[] => {
    const shown = subject.onScreen;
    switch (shown.type) {
      case 'run':
        return ofRun(shown.of, shown.parts ?? []);
      case 'selection': {
        const [first, second] = shown.parts;
        return first === undefined
          ? []
          : ofRun(first, shown.parts, second === undefined ? OF_RUN : OF_SEVERAL_RUNS);
      }
      case 'sweep':
        return OF_SWEEP.map(({ kind, form, ...described }) => ({
          ...described,
          isPrimary: form === trialsCsv.value,
          save: () => {
            trialsCsv.value = form ?? trialsCsv.value;
            const { sweepId } = shown;
            const arrangement = useSweepStore().arrangements.get(sweepId);
            return saveOffer((api) =>
              api.exportSweep({ sweepId, kind, ...(arrangement && { arrangement }) }),
            );
          },
        }));
      case 'comparison':
        return [
          ...ofRanges('comparison', comparison.rows),
          { ...REPORT, save: () => saveOffer((api) => api.exportComparison(shown.request)) },
        ];
      case 'diagnosis':
        return [
          {
            title: 'Elections',
            format: 'CSV',
            about: 'one row per election',
            save: () => {
              saveTable('elections', electionsTable(shown.diagnosis));
            },
          },
          { ...REPORT, save: () => saveOffer((api) => api.exportDiagnosis()) },
        ];
      case 'watch':
        return [
          {
            title: 'Events',
            format: 'CSV',
            about: 'one row per leader change or pause',
            save: () => {
              saveTable('watch', watched.table());
            },
          },
        ];
      case 'none':
        return [];
    }
  });

  /** The report on Live's measured rows, or none if fewer than two are runs. Its baseline is the current design. */
  const liveReport = computed((): Export[] => {
    const measured = table.ranked.flatMap((row) => row.measured ?? []);
    const ofRuns = measured
      .filter(({ parts }) => parts.every(({ of }) => 'runId' in of))
      .slice(0, MOST_COMPARED);
    const [baseline, second] = ofRuns;
    if (baseline === undefined || second === undefined) return [];
    const request = {
      runIds: table.rows.flatMap(({ id }) => (ofRuns.some((pool) => pool.id === id) ? id : [])),
      baseline: baseline.id,
      trials: 'all' as const,
      pooled: ofRuns.map(({ parts }) => parts.map(({ id }) => id)),
      goals: measurement.goals,
    };
    const about =
      ofRuns.length === measured.length
        ? REPORT.about
        : `${ofRuns.length} of ${measured.length} rows: at most ${MOST_COMPARED}, and no sweep cells`;
    return [{ ...REPORT, about, save: () => saveOffer((api) => api.exportComparison(request)) }];
  });
  const ofLiveRanges = computed(() =>
    view.screen === 'live'
      ? [...ofRanges('ranges', table.rows, table.obtainRows, measurement.goals), ...liveReport.value]
      : [],
  );
  const manual = computed((): Export | null =>
    view.screen !== 'live' || subject.manual.length === 0
      ? null
      : {
          title: 'Manual elections',
          format: 'CSV',
          about: `${plural(subject.manual.length, 'election')} that you caused`,
          save: () => {
            saveTable(
              `manual elections ${resultsInName([testedOnLive(tuning.healthy)])}`,
              manualTable(subject.manual),
            );
          },
        },
  );

  /** Whether the Live screen's table compares anything: it has at least two measured rows. */
  const hasComparison = computed(
    () => view.screen === 'live' && table.rows.filter(({ measured }) => measured !== null).length > 1,
  );

  /** The export of the Export button, its shortcuts and the File menu, or null if there is nothing to save. */
  const primary = computed(
    () =>
      // The table leaves out a run with faults, so such a run comes first.
      (hasComparison.value && tuning.faults === null ? ofLiveRanges.value[0] : undefined) ??
      ofSubject.value.find(({ isPrimary }) => isPrimary) ??
      ofSubject.value[0] ??
      (subject.result === null ? (ofLiveRanges.value[0] ?? manual.value) : null),
  );
  const name = computed(() =>
    subject.onScreen.type === 'none' ? subject.settingsName : subject.onScreen.name,
  );
  const blocked = computed(() =>
    primary.value === null && subject.onScreen.type === 'none' ? subject.onScreen.why : null,
  );

  /** Adds to the name of a chart's file the name of the open run, if it has one, and the settings of what is drawn. */
  function chartName(chart: string, sources: readonly Source[]): string {
    if (view.screen === 'reference') return chart;
    const shown = subject.onScreen;
    const given =
      view.screen !== 'live' && shown.type === 'run' && givenNameOf({ ...shown.run, name: shown.name });
    const measured = sources.filter(({ trials }) => trials !== undefined);
    return [chart, given, resultsInName(measured.length > 0 ? measured : sources)].filter(Boolean).join(' ');
  }

  return { chartName, ofSubject, ofLiveRanges, hasComparison, manual, primary, name, blocked };
});
