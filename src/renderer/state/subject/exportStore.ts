import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import { plural } from '../../../shared/basics/format';
import type { TrialsOf } from '../../../shared/contract/calls';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { electionsTable } from '../../../shared/diagnosis/electionsCsv';
import {
  poolExportKindSchema,
  trialsCsvSchema,
  type ExportKind,
  type TrialsCsv,
} from '../../../shared/results/export';
import { resultsInName } from '../../../shared/results/exportName';
import type { SweepExportKind } from '../../../shared/sweep/sweepExport';
import { useAdvisorStore } from '../advisor/advisorStore';
import { useLabStore } from '../cluster/labStore';
import { useWatchStore } from '../diagnosis/watchStore';
import { fileNameFor } from '../export/fileContent';
import { useSaving } from '../export/saving';
import { useMeasurementStore } from '../measurement/measurementStore';
import { usePreferencesStore } from '../preferences/preferencesStore';
import { useComparisonStore } from '../runs/comparisonStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import type { RangeRow } from '../../../shared/pools/rangeRows';
import type { Source } from '../../../shared/figures/plot';
import { systemNotePage, type NoteOrigin } from '../../../shared/report/designNote';
import { givenNameOf } from '../../../shared/results/runs/title';
import { testedOnLive } from '../../../shared/pools/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useSubjectStore } from './subjectStore';
import { useTableStore } from './tableStore';
import { useLiveExports } from './useLiveExports';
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

const DESIGN_NOTE: Described = { ...REPORT, about: 'a design note with the verdict and its charts' };
const TABLE: Described = { title: 'Table', format: 'CSV', about: 'rate and downtime of each row' };
const ALL_TRIALS: Described = {
  title: 'All trials',
  format: 'CSV',
  about: 'one row per trial of these runs',
};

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
  const lab = useLabStore();
  const live = useLiveExports();
  const { saveOffer, saveTable, saveText } = useSaving();

  const saveRun = (of: TrialsOf, kind: ExportKind) =>
    saveOffer((api) =>
      'runId' in of ? api.exportRun({ ...of, kind }) : api.exportSweepCell({ ...of, kind }),
    );

  /** Whether the user last chose a compact or a full CSV, of trials or of cells. `E` saves that form. */
  const trialsCsv = ref<TrialsCsv>('compact');
  usePreferencesStore().bind('trialsCsv', trialsCsv);

  /** @param needsAll whether the compact CSV lacks the run's main result. Saving the full one is then no choice. */
  function ofRun(of: TrialsOf, parts: readonly TrialsOf[], files = OF_RUN, needsAll = false): Export[] {
    return files.map(({ kind, ...described }) => {
      const pooled = poolExportKindSchema.safeParse(kind).data;
      const save = () => {
        if (!needsAll) trialsCsv.value = trialsCsvSchema.safeParse(kind).data ?? trialsCsv.value;
        if (parts.length < 2 || pooled === undefined) return saveRun(of, kind);
        return saveOffer((api) => api.exportPool({ parts, kind: pooled }));
      };
      const scope = pooled === undefined ? 'largest run only' : `all ${parts.length} runs`;
      const about = parts.length < 2 ? described.about : `${described.about}; ${scope}`;
      return { ...described, about, save, isPrimary: kind === (needsAll ? 'trials' : trialsCsv.value) };
    });
  }

  function trialsOf(rows: readonly RangeRow[]): Export {
    const parts = rows.flatMap(({ measured }) => measured?.parts.map(({ of }) => of) ?? []);
    return { ...ALL_TRIALS, save: () => saveOffer((api) => api.exportPool({ parts, kind: 'trials' })) };
  }

  function saveComparisonTable(): void {
    const { rows, request } = comparison;
    const runs = resultsInName(rows.flatMap(({ measured }) => measured ?? []));
    saveTable(`comparison ${runs}`, rangesTable(rows, request?.goals));
  }

  const origin = (): NoteOrigin => ({ madeAt: new Date().toISOString(), version: lab.hello?.version ?? '' });

  function saveAdvice(name: string): void {
    const advising = useAdvisorStore().obtain();
    const page = advising.then(({ advice, tradeOff }) => systemNotePage(advice, tradeOff, origin()));
    saveText(fileNameFor(`design note ${name}`, 'html'), page);
  }

  const ofSubject = computed((): readonly Export[] => {
    const shown = subject.onScreen;
    switch (shown.type) {
      case 'run': {
        const { kind, failure } = shown.run.experiment;
        return ofRun(shown.of, shown.parts ?? [], OF_RUN, !KIND_TRAITS[kind].elects || failure !== undefined);
      }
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
          { ...TABLE, save: saveComparisonTable },
          trialsOf(comparison.rows),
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
      case 'advice':
        return [
          {
            ...DESIGN_NOTE,
            save: () => {
              saveAdvice(shown.name);
            },
          },
        ];
      case 'none':
        return [];
    }
  });

  /** The files of Live's table. A design note needs a verdict, which a running measurement withholds. */
  const ofLive = computed((): Partial<Record<'table' | 'trials' | 'note', Export>> => {
    if (view.screen !== 'live' || !live.hasTable.value) return {};
    const saveNote = () => {
      live.saveNote(origin());
    };
    return {
      table: { ...TABLE, save: live.saveTable },
      ...(live.measured.value.length > 0 && { trials: trialsOf(table.rows) }),
      ...(!measurement.running && { note: { ...DESIGN_NOTE, save: saveNote } }),
    };
  });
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
  const hasComparison = computed(() => view.screen === 'live' && live.measured.value.length > 1);

  /** Anything that happened on real nodes comes before a table of predictions. */
  const withoutTrials = computed(
    () => (live.measured.value.length === 0 ? manual.value : null) ?? ofLive.value.table ?? null,
  );

  /** The export of the Export button, its shortcuts and the File menu, or null if there is nothing to save. */
  const primary = computed(
    () =>
      // The table leaves out a run with faults, so such a run comes first.
      (hasComparison.value && tuning.faults === null ? ofLive.value.table : undefined) ??
      ofSubject.value.find(({ isPrimary }) => isPrimary) ??
      ofSubject.value[0] ??
      (subject.result === null ? withoutTrials.value : null),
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

  return { chartName, ofSubject, ofLive, hasComparison, manual, primary, name, blocked };
});
