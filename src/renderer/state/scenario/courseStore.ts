import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import type { WindowPreferences } from '../../../shared/contract/preferences';
import { completedSteps } from '../../../shared/scenario/progress';
import type { ScenarioInfo, ScenarioList } from '../../../shared/scenario/scenarioInfo';
import { useLabStore } from '../cluster/labStore';
import { usePreferencesStore } from '../preferences/preferencesStore';

type Lessons = NonNullable<WindowPreferences['lessons']>;
export type LessonProgress = Lessons[string];

const NOT_STARTED: LessonProgress = { completed: 0, finished: false };

export const useCourseStore = defineStore('course', () => {
  const lab = useLabStore();
  const list = shallowRef<ScenarioList | null>(null);
  /** Error from loading the scenario list, or null. */
  const problem = ref<string | null>(null);
  const saved = shallowRef<Lessons>({});
  usePreferencesStore().bind('lessons', saved);

  const scenarios = computed(() => list.value?.scenarios ?? []);
  const lessons = computed(() =>
    scenarios.value
      .filter(({ lesson }) => lesson !== null)
      .toSorted((a, b) => (a.lesson ?? 0) - (b.lesson ?? 0)),
  );
  const current = computed(() => lessons.value.find(({ id }) => id === lab.scenario?.id) ?? null);
  const following = computed(() =>
    current.value === null ? null : (lessons.value[lessons.value.indexOf(current.value) + 1] ?? null),
  );
  const hasProgress = computed(() => Object.keys(saved.value).length > 0);

  async function load(): Promise<void> {
    try {
      list.value = await lab.lab().listScenarios();
      problem.value = null;
    } catch (error) {
      problem.value = messageOf(error);
    }
  }

  function progressOf(id: string): LessonProgress {
    return (Object.hasOwn(saved.value, id) ? saved.value[id] : undefined) ?? NOT_STARTED;
  }

  /** Returns how many steps to skip when a scenario is reopened: those completed, or 0 if all were. */
  function resumeAt({ id, steps }: ScenarioInfo): number {
    const { completed } = progressOf(id);
    return completed < steps ? completed : 0;
  }

  watch(
    () => lab.scenario,
    (open) => {
      if (open?.id == null || open.replaying !== null) return;
      const before = progressOf(open.id);
      const now = { completed: completedSteps(open), finished: before.finished || open.verdict === 'held' };
      if (now.completed !== before.completed || now.finished !== before.finished)
        saved.value = { ...saved.value, [open.id]: now };
    },
  );

  /** Clears all lesson progress, and returns a function that restores it without losing any made since. */
  function reset(): () => void {
    const before = saved.value;
    saved.value = {};
    return () => {
      for (const [id, { completed, finished }] of Object.entries(before)) {
        const since = progressOf(id);
        const furthest = {
          completed: Math.max(completed, since.completed),
          finished: finished || since.finished,
        };
        saved.value = { ...saved.value, [id]: furthest };
      }
    };
  }

  return {
    list,
    problem,
    scenarios,
    lessons,
    current,
    following,
    hasProgress,
    load,
    progressOf,
    resumeAt,
    reset,
  };
});
