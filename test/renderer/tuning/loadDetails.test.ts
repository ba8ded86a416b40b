import { expect, it } from 'vitest';
import { click, oneWindow, settle, showMoreSettings, type } from '../support';

const { start } = oneWindow();

it('the load options can set closed-loop clients instead of a rate, and are then marked', async () => {
  const { lab, pass, button, field } = await start();
  await pass(1000);
  await showMoreSettings();
  await click(button('Load options'));
  await type(field('Clients'), '32');
  await type(field('Reads'), '50');
  await pass(500);
  await settle();
  expect(lab.cluster?.settings).toMatchObject({ clients: 32, clientLoadPerSecond: 0, reads: 0.5 });
  expect(button('Load options').classList).toContain('marked');
});
