// @module-tag slow
import { expect, it } from 'vitest';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { inputsOf } from '../../../src/renderer/state/advisor/environment';
import { windowPreferencesSchema } from '../../../src/shared/contract/preferences';
import { eventually } from '../../eventually';
import { lossy, ONE_WAY_LOSS, pings, withEpisode } from '../../shared/delays/pings';
import { click, oneWindow, settle, type } from '../support';

const { start } = oneWindow();

async function load(field: HTMLElement, timesMs: readonly (number | null)[]): Promise<void> {
  const input = field.parentElement!.querySelector('input[type="file"]')!;
  Object.defineProperty(input, 'files', {
    value: [new File([pings('192.0.2.7', timesMs)], 'ping.txt')],
    configurable: true,
  });
  input.dispatchEvent(new Event('change'));
  await eventually(() => {
    expect(field.getAttribute('aria-description')).toContain('ping.txt');
  });
}

it('the Advisor uses and stores the loss and the episode of a pair until its round trip is replaced', async () => {
  const open = await start({ screen: 'advisor' });
  await click(open.button('etcd'));
  const advisor = useAdvisorStore();
  await click(open.button('Sites'));
  await load(open.field('us-east – london'), lossy(70));
  await load(open.field('london – singapore'), withEpisode(170));
  await click(open.button('Apply'));
  const stored = windowPreferencesSchema.parse({ advisor: advisor.inputs }).advisor!.form;
  expect(inputsOf(stored)).toMatchObject({
    environment: { loss: ONE_WAY_LOSS },
    evidence: {
      sources: { loss: 'measured' },
      episode: { pauseMs: 2000 },
      betweenSites: ['measured', 'assumed'],
    },
  });
  await click(open.button('Sites'));
  await type(open.field('us-east – london'), '70');
  await click(open.button('Apply'));
  expect(advisor.request.environment.loss).toBe(0);
});

it('a latency field names the loss and the episode that it does not use', async () => {
  const open = await start();
  await settle();
  await load(open.field('Latency, one way'), [...lossy(20), ...withEpisode(20).fill(2020, 20, 28)]);
  expect(open.text()).toContain('set Loss to 2.5%');
  expect(open.text()).toContain('8 slow or lost pings in a row');
});
