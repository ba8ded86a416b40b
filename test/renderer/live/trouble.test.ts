// @module-tag slow
import { expect, it, onTestFinished, vi } from 'vitest';
import { effectScope } from 'vue';
import { predictCurve } from '../../../src/lab/predict/choice/predictCurve';
import { useLabStore } from '../../../src/renderer/state/cluster/labStore';
import { useLabCache } from '../../../src/renderer/state/subject/useLabCache';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { LabError } from '../../../src/shared/basics/errors';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { useToastStore } from '../../../src/renderer/state/view/toastStore';
import { click, oneWindow, settle } from '../support';

const { start } = oneWindow();
const WHY = 'No leader can be elected: a vote takes at least 32 ms';

it('a hopeless range is explained without a simulation, Measure says the same, and the main action leaves it', async () => {
  const { pass, press, lab, button } = await start({
    settings: { ...FIRST_SETTINGS, electionTimeoutMinMs: 12, electionTimeoutMaxMs: 24 },
  });
  await pass(300);
  await press('m');
  expect(document.querySelector('.answer')!.textContent).toContain(WHY);
  expect(useToastStore().toasts).toMatchObject([{ text: expect.stringContaining(WHY) }]);
  expect(lab.calls.filter(({ name }) => name === 'predict' || name === 'measure')).toEqual([]);
  await click(button(/^Use \d/));
  expect(lab.calls.filter(({ name }) => name === 'retune')).toHaveLength(1);
});

it('where no range elects a leader, the curves say so, and Measure promises no duration', async () => {
  const { pass, lab, text } = await start({ settings: FIRST_SETTINGS });
  await pass(300);
  expect(text()).toContain('takes up to');
  const curves = vi.spyOn(lab, 'predictCurve').mockImplementation(predictCurve);
  await useTuningStore().change({ latency: { kind: 'fixed', ms: 60_000 } });
  await pass(1000);
  await Promise.all(curves.mock.results.map(({ value }) => value));
  await pass(1000);
  expect(document.querySelector('.curve')!.textContent).toContain('No curves without a recommended range.');
  expect(text()).not.toContain('takes up to');
});

it.each([
  ['etcd', 'Raise the timeouts.'],
  ['nats', 'Lower the latency.'],
])('%s is told too that no leader can be elected: %s', async (system, remedy) => {
  const { pass } = await start({ settings: FIRST_SETTINGS });
  await pass(300);
  const tuning = useTuningStore();
  tuning.planSystem(system);
  await tuning.commit({ ...tuning.settings, latency: { kind: 'fixed', ms: 5000 } });
  await pass(300);
  expect(document.querySelector('.answer')!.textContent).toMatch(
    new RegExp(`No leader can be elected.*${remedy}`),
  );
});

it('a halted cluster says so, and one click restores the last settings that kept a leader', async () => {
  const { pass, lab, text, button } = await start({ settings: FIRST_SETTINGS });
  await pass(1500);
  const frame = lab.frame();
  const lastLed = { ...FIRST_SETTINGS, electionTimeoutMaxMs: 700 };
  useLabStore().receive(
    { ...frame, lastLed, cluster: { ...frame.cluster!, strain: 'halted' } },
    performance.now(),
  );
  await settle();
  expect(text()).toContain('This computer cannot keep up');
  expect(document.querySelector('.leadership')!.textContent).toContain('Halted');
  await click(button('Back to 150–700 ms'));
  expect(lab.calls).toContainEqual({ name: 'retune', argument: { electionTimeoutMaxMs: 700 } });
});

it('a cancelled prediction is asked for again, by the screen and by an export', async () => {
  const cancelled = new LabError('cancelled', 'cancelled');
  const ask = vi.fn().mockResolvedValue(7).mockRejectedValueOnce(cancelled);
  const scope = effectScope();
  onTestFinished(() => {
    scope.stop();
  });
  const cache = scope.run(() =>
    useLabCache({ wanted: () => ['shown'], keyOf: String, ask, mayAsk: () => true }),
  )!;
  await settle();
  ask.mockRejectedValueOnce(cancelled);
  expect([cache.answerTo('shown'), await cache.obtain('exported')]).toEqual([7, 7]);
});
