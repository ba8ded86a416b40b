import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import { SYSTEMS } from '../../../shared/systems';
import { useLabStore } from './labStore';

interface Question {
  readonly title: string;
  readonly reason: string;
  readonly answer: (allowed: boolean) => void;
}

/** Asks before an open scenario or another system's cluster is ended as a side effect. */
export const useReplacementStore = defineStore('replacement', () => {
  const lab = useLabStore();
  const question = shallowRef<Question | null>(null);

  /** Null for the built-in nodes, which are replaced without a question. */
  const atStake = computed(() => {
    if (lab.scenario !== null) return `the scenario “${lab.scenario.name}”`;
    const system = lab.running?.system;
    return system === undefined ? null : `the running ${SYSTEMS[system].name} cluster`;
  });

  /** @param reason a sentence that says why the cluster must end */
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
