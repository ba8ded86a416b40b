import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { titleOfRun } from '../../../shared/results/runs/title';
import type { TrialPoint } from '../../../shared/results/trialRecord';
import type { TrialsOf } from '../../../shared/contract/calls';
import type { TrialTrace } from '../../../shared/results/trace';
import { slowestFirst } from '../measurement/downtime';
import { useLabStore } from '../cluster/labStore';
import type { Measurement } from '../measurement/measurement';
import { plural } from '../../basics/format';

export interface TrialChoice {
  readonly of: TrialsOf;
  readonly runName: string;
  /** Trial numbers in paging order; never empty. */
  readonly trials: readonly number[];
  /** Label that describes the selection of trials to the user, such as "slowest first". */
  readonly about: string;
  /** Number of all trials that fit the selection, and whether `trials` omits some because they were not traced. */
  readonly among?: { readonly trials: number; readonly fewTraced: boolean };
  /** Whether only the trials of a few clusters were traced, as in fast mode. */
  readonly isSampled?: boolean | undefined;
}

export const useTimelineStore = defineStore('timeline', () => {
  const lab = useLabStore();
  const choice = shallowRef<TrialChoice | null>(null);
  const position = shallowRef(0);
  const trace = shallowRef<TrialTrace | null>(null);
  const problem = shallowRef<string | null>(null);
  const trial = computed(() => choice.value?.trials[position.value] ?? null);

  async function load(): Promise<void> {
    const chosen = choice.value;
    const wanted = trial.value;
    if (chosen === null || wanted === null) return;
    problem.value = null;
    try {
      const loaded = await lab.lab().traceTrial({ ...chosen.of, trial: wanted });
      if (choice.value === chosen && trial.value === wanted) trace.value = loaded;
    } catch (error) {
      if (choice.value !== chosen || trial.value !== wanted) return;
      trace.value = null;
      problem.value = messageOf(error);
    }
  }

  async function open(trials: TrialChoice, at = 0): Promise<void> {
    choice.value = trials;
    position.value = at;
    trace.value = null;
    problem.value = null;
    if (trials.isSampled === true) {
      // If the list of traced trials cannot be read, continue: `load` reports the cause.
      const saved = new Set(
        await lab
          .lab()
          .tracedTrials(trials.of)
          .catch(() => []),
      );
      if (choice.value !== trials) return;
      const kept = trials.trials.filter((number) => saved.has(number));
      if (kept.length > 0)
        choice.value = { ...trials, trials: kept, about: `${trials.about}, from the traced clusters` };
      else if (saved.size > 0) {
        problem.value = `Fast mode traces a few clusters, and these trials ran on others. Timelines opens the ${plural(saved.size, 'traced trial')}.`;
        choice.value = { ...trials, trials: trials.trials.slice(0, 1) };
        return;
      }
    }
    await load();
  }

  /** Moves to the next or previous trial. Does nothing at either end of the list. */
  async function leaf(step: 1 | -1): Promise<void> {
    const next = position.value + step;
    if (choice.value === null || next < 0 || next >= choice.value.trials.length) return;
    position.value = next;
    await load();
  }

  function close(): void {
    choice.value = null;
    trace.value = null;
    problem.value = null;
  }

  return { choice, position, trial, trace, problem, open, leaf, close };
});

export function slowestTrials(run: Measurement, of: TrialsOf = { runId: run.runId }): TrialChoice {
  const trials = slowestFirst(traced(run));
  return {
    of,
    runName: titleOfRun(run.experiment),
    trials,
    about: 'slowest first',
    isSampled: run.experiment.fast,
  };
}

/** Returns the trials whose traces may be available: all but the last while the run is still in progress. */
export function traced(run: Pick<Measurement, 'state' | 'trials'>): readonly TrialPoint[] {
  return run.state === 'running' ? run.trials.slice(0, -1) : run.trials;
}
