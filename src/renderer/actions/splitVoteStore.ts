import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { useLabStore } from '../state/cluster/labStore';
import { useSubjectStore } from '../state/subject/subjectStore';
import type { TrialChoice } from '../state/timeline/timelineStore';

/** Store for the displayed run's split-vote trials that have a timeline. Of pooled runs, uses the first with any. */
export const useSplitVoteStore = defineStore('splitVotes', () => {
  const lab = useLabStore();
  const subject = useSubjectStore();
  const choice = shallowRef<TrialChoice | null>(null);
  const shown = computed(() => (subject.onScreen.type === 'run' ? subject.onScreen : null));
  const key = computed(
    () => shown.value?.run.state !== 'running' && JSON.stringify([shown.value?.of, shown.value?.run.done]),
  );

  async function find(wanted: string | false): Promise<void> {
    choice.value = null;
    if (wanted === false || shown.value === null) return;
    const { name: runName, run, of: first, parts = [first] } = shown.value;
    const { engine, fast } = run.experiment;
    const among = {
      trials: run.summary.splitVoteRate.successes,
      fewTraced: engine !== 'simulation' && fast === true,
    };
    for (const of of parts) {
      const trials = await lab
        .lab()
        .splitVoteTrials(of)
        .catch(() => []);
      if (key.value !== wanted || choice.value !== null) return;
      if (trials.length > 0) choice.value = { of, runName, trials, about: 'split votes', among };
    }
  }
  watch(key, find, { immediate: true });
  return { choice };
});
