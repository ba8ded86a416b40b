import { expect, it } from 'vitest';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { click, oneWindow, showMoreSettings, type } from '../support';

const { start } = oneWindow();

it('nodes can be assigned to several sites, and the ring shows each node’s site', async () => {
  const { pass, button, field, lab } = await start();
  await pass(1000);
  await showMoreSettings();
  await click(button('Sites'));
  await click(button('Two regions'));
  expect(field('us-east – london').value).toBe('80');
  await type(field('Site of C'), 'mars:1');
  expect(document.querySelector('[role="alert"]')?.textContent).toBe(
    'A site name must have 1 to 40 letters, digits and hyphens.',
  );
  await type(field('Site of C'), 'mars');
  await type(field('us-east – mars'), '90');
  await click(button('Apply'));
  await pass(500);
  expect(lab.cluster!.settings.places).toEqual({
    sites: ['us-east', 'us-east', 'mars', 'us-east', 'us-east'],
    roundTrips: { 'us-east': { mars: { kind: 'fixed', ms: 90 } } },
  });
  expect(document.querySelector('[data-node="3"]')!.textContent).toContain('mars');
  await click(button('Sites'));
  await click(button('One site'));
  await pass(500);
  expect(lab.cluster!.settings.places).toBeNull();
  expect(document.querySelector('[data-node="3"]')!.textContent).not.toContain('mars');
});

it('applying sites preserves the round trips that have no input field', async () => {
  const places = parsePlaces('a+a+b@a:a=5@a:b=70@b:a=20');
  const { pass, button, field, lab } = await start({ settings: { nodes: 3, places } });
  await pass(1000);
  await click(button('Sites'));
  await type(field('Site of B'), 'b');
  await click(button('Apply'));
  await pass(500);
  expect(lab.cluster!.settings.places).toEqual({ ...places, sites: ['a', 'b', 'b'] });
});
