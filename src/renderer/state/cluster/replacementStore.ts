import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import { SYSTEMS } from '../../../shared/systems';
import { useLabStore } from './labStore';

interface Question {
  readonly title: string;
  readonly reason: string;
  readonly answer: (allowed: boolean) => void;
}

/** Asks the user for confirmation before an action ends an open scenario or another system's cluster. */
export const useReplacementStore = defineStore('replacement', () => {
  const lab = useLabStore();
  const question = shallowRef<Question | null>(null);

  /** Description of what a new cluster would end, or null if no confirmation is needed (built-in nodes). */
  const atStake = computed(() => {
    if (lab.scenario !== null) return `the scenario “${lab.scenario.name}”`;
    const system = lab.running?.system;
    return system === undefined ? null : `the running ${SYSTEMS[system].name} cluster`;
  });

  /** Resolves to whether the cluster may be replaced, asking the user if needed. @param reason shown in the dialog */
  function allow(reason: string): Promise<boolean> {
    const what = atStake.value;
    if (what === null) return Promise.resolve(true);
    question.value?.answer(false);
    return new Promise((resolve) => {
      const answer = (allowed: boolean) => {
        question.value = null;
        resolve(allowed);
      };
      question.value = { title: `Stop ${what}?`, reason, answer };
    });
  }

  return { question, atStake, allow };
});
