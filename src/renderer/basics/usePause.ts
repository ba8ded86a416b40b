import { onScopeDispose } from 'vue';

/** Returns the wait between two polls of a store. No wait ends once the store is disposed of, so the polling stops. */
export function usePause(ms: number): () => Promise<void> {
  let isDisposed = false;
  onScopeDispose(() => (isDisposed = true));
  return () =>
    new Promise((resolve) => {
      setTimeout(() => {
        if (!isDisposed) resolve();
      }, ms);
    });
}
