import { createPinia, disposePinia, setActivePinia } from 'pinia';
import { useLabStore } from '../../../src/renderer/state/cluster/labStore';
import { labThrough, type CallName } from '../../../src/shared/contract/calls';
import type { FakeLab } from '../fakeLab';

/**
 * Connects new stores to a lab that acts on each call at once, but whose reply arrives only when `delay` resolves.
 * Returns the function that disposes of the stores.
 */
export function connectDelayed(lab: FakeLab, delay: (name: CallName) => Promise<unknown> | undefined) {
  const pinia = setActivePinia(createPinia());
  useLabStore().connect((listener) => {
    lab.connect(listener);
    return labThrough((name, given) => lab[name](...given).finally(() => delay(name)));
  });
  return () => {
    disposePinia(pinia);
  };
}
