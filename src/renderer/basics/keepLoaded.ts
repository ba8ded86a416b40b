import { watch } from 'vue';

/**
 * Calls `load` whenever `wanted` changes to a value other than null. Calls never overlap: replies cannot arrive out of
 * order, and values that the user only passes through are skipped. `load` must not reject.
 */
export function keepLoaded<T>(wanted: () => T | null, load: (value: T) => Promise<unknown>): void {
  let waiting: T | null = null;
  let isLoading = false;
  watch(
    wanted,
    async (value) => {
      waiting = value;
      if (isLoading) return;
      isLoading = true;
      while (waiting !== null) {
        const next: T = waiting;
        waiting = null;
        await load(next);
      }
      isLoading = false;
    },
    { immediate: true },
  );
}
