import { expect, it, onTestFinished, vi } from 'vitest';
import { createPinia, getActivePinia, setActivePinia } from 'pinia';
import { useAdvisorStore } from '../../src/renderer/state/advisor/advisorStore';
import { useWatchStore } from '../../src/renderer/state/diagnosis/watchStore';
import { useMeasuredStore } from '../../src/renderer/state/reference/measuredStore';
import { oneWindow, settle } from './support';

const { start } = oneWindow();

async function watch() {
  useWatchStore().form.endpoints = '127.0.0.1:1';
  void useWatchStore().start('');
  await settle();
}

async function measureFigure16() {
  const store = useMeasuredStore();
  void store.start(10, 1);
  await vi.waitUntil(() => store.measurement?.state === 'running', { timeout: 60_000, interval: 1 });
}

async function changeAdvisor() {
  useAdvisorStore().system = 'etcd';
  await settle();
  useAdvisorStore().environment = { nodes: 7 };
}

// A store's action makes its own Pinia the active one, whose stores the next test would then get.
it.each([
  ['the poll of a watch', watch],
  ['the poll of Figure 16', measureFigure16],
  ['a delayed request for advice', changeAdvisor],
])('%s ends with its window', async (_, begin) => {
  const { window, pass } = await start({ screen: 'advisor' });
  await pass(200);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  await begin();
  await settle();

  window.unmount();
  const next = setActivePinia(createPinia());
  await vi.advanceTimersByTimeAsync(1000);
  expect(getActivePinia() === next).toBe(true);
});
