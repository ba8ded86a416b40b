import { computed, shallowReactive, watchEffect, type ComputedRef } from 'vue';
import { setupKey, type Setup } from '../../../shared/pools/setup';
import type { Forecast } from '../../../shared/predict/forecast';
import { useLabStore } from '../cluster/labStore';
import { useMaySimulate } from './useLabAnswer';

/** Requests and caches the forecast of each setup, one at a time, which leaves the simulator free for other requests. */
export function useForecasts(setups: ComputedRef<readonly Setup[]>) {
  const lab = useLabStore();
  const maySimulate = useMaySimulate();

  // All three collections are keyed by `setupKey`.
  const forecasts = shallowReactive(new Map<string, Forecast>());
  const requests = shallowReactive(new Map<string, Promise<unknown>>());
  /** Setups that the lab refused, as it does during a measurement. They are requested again after the next pause. */
  const refused = new Set<string>();
  const missing = computed(() => setups.value.filter((setup) => !forecasts.has(setupKey(setup))));

  function request(setup: Setup): Promise<unknown> {
    const key = setupKey(setup);
    const { settings, system, own: faults } = setup;
    const pending =
      requests.get(key) ??
      lab
        .lab()
        .forecast({ settings, system, faults })
        .then((forecast) => forecasts.set(key, forecast))
        .catch(() => refused.add(key))
        .finally(() => requests.delete(key));
    requests.set(key, pending);
    return pending;
  }

  watchEffect(() => {
    if (!maySimulate.value) refused.clear();
    const next = missing.value.find((setup) => !refused.has(setupKey(setup)));
    if (maySimulate.value && requests.size === 0 && next !== undefined) void request(next);
  });

  return {
    forecastOf: (setup: Setup): Forecast | undefined => forecasts.get(setupKey(setup)),
    /** Resolves once the lab has answered or refused for every setup. */
    whenComplete: (): Promise<unknown> => Promise.all(missing.value.map(request)),
  };
}
