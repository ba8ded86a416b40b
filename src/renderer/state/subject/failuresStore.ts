import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import { same } from '../../../shared/basics/same';
import { blocksOf, facts, type Block } from '../../../shared/blocks/blocks';
import { FAILURES } from '../../../shared/cluster/failures';
import { failureTables } from '../../../shared/blocks/failureBlocks';
import { setupKey, type Setup } from '../../../shared/pools/setup';
import { failureTable } from '../../../shared/sweep/failureTable';
import { cellExperiments, valuesOf } from '../../../shared/sweep/grid';
import type { Sweep } from '../../../shared/sweep/sweep';
import type { SweepCell } from '../../../shared/sweep/sweepData';
import { SYSTEMS } from '../../../shared/systems';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { draftOf, readDraft } from '../experiments/draft';
import { FAILURES_QUESTION, sweepFor } from '../experiments/sweepPresets';
import { whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useImprovementStore } from './improvementStore';
import { useTableStore } from './tableStore';
import { useMaySimulate } from './useLabAnswer';
import { useLabCache } from './useLabCache';

/** Splits a sweep over failures, PreVote and CheckQuorum into sweeps of one cell, which keep their seeds. */
function questionsOf(sweep: Sweep, clusterKey: string) {
  const { failures = [], designs = [] } = failureTable(sweep) ?? {};
  function questionOf(cell: number) {
    const values = valuesOf(sweep.axes, cell);
    const axes = sweep.axes.map((axis, at) => ({ ...axis, values: values.slice(at, at + 1) }));
    return { cell, values, key: `${cell} ${clusterKey}`, sweep: { ...sweep, axes } };
  }
  return {
    failures,
    designs: designs.map(({ label, phrase, cells }) => {
      // The options decide nothing about which failures a cluster can have, so no cell is null.
      const numbers = cells.filter((cell) => cell !== null);
      const { preVote, checkQuorum } = (cellExperiments(sweep)[numbers[0] ?? 0] ?? sweep.base).cluster;
      return { label, phrase, options: { preVote, checkQuorum }, cells: numbers.map(questionOf) };
    }),
  };
}

/** Store for the prepared question on failures, answered for the Live screen's cluster without storing a sweep. */
export const useFailuresStore = defineStore('failures', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const ranges = useTableStore();
  const improvements = useImprovementStore();
  const maySimulate = useMaySimulate();
  const isShown = ref(false);

  /** The cluster without the two options that the columns vary, so that choosing a column keeps the cells. */
  const setup = computed<Setup>((last) => {
    const settings = { ...tuning.healthy.settings, preVote: false, checkQuorum: false };
    return share(last, { ...tuning.healthy, settings });
  });
  const whyUnasked = computed(() => {
    const { system, settings, own } = setup.value;
    if (lab.scenario !== null) return 'A scenario is open.';
    if (system === undefined) return whyNoSurvival(settings.nodes, own);
    return `Only the built-in nodes are simulated. To measure ${SYSTEMS[system].name}, open “${FAILURES_QUESTION.question}” in Experiments.`;
  });
  /** Returns the sweep that answers the question, or why there is none. */
  function read(): { readonly sweep?: Sweep | undefined; readonly whyNone: string | null } {
    const whyNone = whyUnasked.value ?? tuning.unelectable;
    if (whyNone !== null) return { whyNone };
    const { sweep, problem } = readDraft(draftOf(sweepFor(FAILURES_QUESTION, setup.value.settings)));
    return { sweep: sweep ?? undefined, whyNone: problem };
  }
  const reading = computed(() => (isShown.value ? read() : { whyNone: null }));
  const whyNone = computed(() => reading.value.whyNone);
  const table = computed(() => {
    const { sweep } = reading.value;
    return sweep ? questionsOf(sweep, setupKey(setup.value)) : { failures: [], designs: [] };
  });
  const designs = computed(() =>
    table.value.designs.map((design) => {
      const { preVote, checkQuorum } = tuning.healthy.settings;
      return { ...design, isCurrent: same(design.options, { preVote, checkQuorum }) };
    }),
  );

  // Each cell is a question of its own, so the verdict waits for one cell at most.
  const { answerTo, refusalOf, demand } = useLabCache({
    wanted: () =>
      designs.value
        .toSorted((a, b) => Number(b.isCurrent) - Number(a.isCurrent))
        .flatMap(({ cells }) => cells),
    keyOf: ({ key }) => key,
    ask: ({ sweep }) => lab.lab().simulateCell(sweep),
    mayAsk: () => maySimulate.value && ranges.isComplete && improvements.isComplete,
  });

  /** Resolves to the table for the settings at the time of the call. @throws Error that says why there is none */
  async function obtainTables(): Promise<{ readonly tables: Block[] }> {
    const { sweep, whyNone } = read();
    const layout = sweep && failureTable(sweep);
    if (!sweep || !layout) throw new Error(whyNone ?? '');
    const cells: SweepCell[] = [];
    for (const question of questionsOf(sweep, setupKey(setup.value)).designs.flatMap(({ cells }) => cells)) {
      const { cell, values } = question;
      cells[cell] = { cell, values, state: 'done', problem: null, summary: await demand(question) };
    }
    const key = facts(layout.failures.map((name) => [name, FAILURES[name].about]));
    return { tables: blocksOf(failureTables(layout, cells), key) };
  }

  return {
    obtainTables,
    /** Nothing is simulated unless a view sets this. */
    isShown,
    failures: computed(() => table.value.failures),
    designs,
    summaryOf: answerTo,
    refusalOf,
    /** Why there is no table, or null. */
    whyNone,
  };
});
