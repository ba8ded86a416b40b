// @module-tag slow
import { beforeEach, expect, it } from 'vitest';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { inputsOf } from '../../../src/shared/predict/statedEnvironment';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { windowPreferencesSchema } from '../../../src/shared/contract/preferences';
import { eventually } from '../../eventually';
import { lossy, ONE_WAY_LOSS, pings, steady, withEpisode } from '../../shared/delays/pings';
import { useSmallSamples } from '../../tools/advisor/smallSamples';
import { click, oneWindow, settle, showMoreSettings, type } from '../support';

const { start } = oneWindow();
beforeEach(() => {
  useSmallSamples();
});

function give(field: HTMLElement, text: string): void {
  const input = field.parentElement!.querySelector('input[type="file"]')!;
  Object.defineProperty(input, 'files', {
    value: [new File([text], 'ping.txt')],
    configurable: true,
  });
  input.dispatchEvent(new Event('change'));
}

async function load(field: HTMLElement, timesMs: readonly (number | null)[]): Promise<void> {
  give(field, pings('192.0.2.7', timesMs));
  await settle();
  await eventually(() => {
    expect(field.getAttribute('aria-description')).toContain('ping.txt');
  });
}

it('the Advisor uses and stores the loss and the episode of a pair until its round trip is replaced', async () => {
  const open = await start({ screen: 'advisor' });
  await click(open.button('etcd'));
  const advisor = useAdvisorStore();
  await click(open.button(/^Sites: /));
  await load(open.field('us-east – london'), lossy(70));
  await load(open.field('london – singapore'), withEpisode(170));
  await click(open.button('Apply'));
  const stored = windowPreferencesSchema.parse({ advisor: advisor.inputs }).advisor!.environment;
  expect(inputsOf(stored)).toMatchObject({
    environment: { loss: ONE_WAY_LOSS },
    evidence: {
      sources: { loss: 'measured' },
      episode: { pauseMs: 2000 },
      betweenSites: ['measured', 'assumed'],
    },
  });
  await click(open.button(/^Sites: /));
  await type(open.field('us-east – london'), '70');
  await click(open.button('Apply'));
  expect(advisor.request.environment.loss).toBe(0);
});

it('a latency field names the loss that it applies and the episode that it does not', async () => {
  const open = await start();
  await settle();
  await load(open.field('Latency, one way'), [...lossy(20), ...withEpisode(20).fill(2020, 20, 28)]);
  expect(open.text()).toContain('Loss 2.5% applies to every link, from ping.txt');
  expect(open.text()).toContain('8 slow or lost pings in a row');
});

it('the loss on Live follows the chosen host and the file until the user types one', async () => {
  const open = await start();
  const tuning = useTuningStore();
  await settle();
  const latency = open.field('Latency, one way');
  const loss = () => tuning.entered.loss;
  give(latency, pings('near', lossy(2)) + pings('far', steady(80)));
  await expect.poll(() => open.text()).toContain('none is worst in every respect');
  await click(open.button('near: median 2.0 ms, p99 2.0 ms, 10.0% lost'));
  expect(loss()).toBe(ONE_WAY_LOSS);
  await load(latency, steady(20));
  expect(loss()).toBe(0);
  await load(latency, lossy(20));
  await showMoreSettings();
  await type(open.field('Loss'), '0');
  await load(latency, lossy(30));
  expect(loss()).toBe(0);
  await click(open.button('Use 5.1%'));
  expect(loss()).toBe(ONE_WAY_LOSS);
  await type(latency, '15');
  expect(loss()).toBe(0);
});

it('a latency field names the run of ping that it took', async () => {
  const open = await start();
  await settle();
  give(open.field('Latency, one way'), pings('peer', steady(20)) + pings('peer', steady(90)));
  await expect.poll(() => open.text()).toContain('the slowest, run 2 of 2');
});
