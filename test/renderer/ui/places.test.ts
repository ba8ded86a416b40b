// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { eventually } from '../../eventually';
import { choose, click, oneWindow, settle, showMoreSettings, type } from '../support';

const { start, lastCall } = oneWindow();

const fixed = (ms: number) => ({ kind: 'fixed', ms }) as const;
const THREE_REGIONS = parsePlaces('us-east+london+singapore');
const ring = () => document.querySelector('[aria-label="The cluster"]')!;
const drawnSites = () =>
  [...ring().querySelectorAll('[role="img"]')].map((site) => site.getAttribute('aria-label')!.split('.')[0]);
const problem = () => document.querySelector('[role="dialog"] [role="alert"]')?.textContent;

async function assign(label: string): Promise<void> {
  document.querySelector(`[aria-label="${label}"]`)!.dispatchEvent(new Event('change'));
  await settle();
}

async function startWith(settings: NonNullable<Parameters<typeof start>[0]>['settings']) {
  const open = await start({ settings });
  await open.pass(1000);
  return open;
}

describe('the Sites setting', () => {
  it('gives three regions and a latency that suits one site in two clicks, which one undo takes back', async () => {
    const { pass, button, field, text, press, lab } = await startWith({ latency: fixed(15) });
    await click(button('Sites: one site'));
    expect(field('Within a site, one way').value).toBe('0.5');
    expect(text()).toContain('This replaces the latency of 15 ms');
    expect(text()).not.toContain('loses the majority');
    await click(button('Apply'));
    await pass(100);
    expect(lastCall('retune')).toEqual({ places: THREE_REGIONS, latency: fixed(0.5) });
    expect(button('Sites: us-east, london, singapore').textContent).toBe('3 sites');
    expect(drawnSites()).toEqual(['Site us-east: A, D', 'Site london: B, E', 'Site singapore: C']);
    for (const roundTrip of ['80 ms', '236 ms', '168 ms'])
      expect(
        [...ring().querySelectorAll('text')].filter((one) => one.textContent === roundTrip),
      ).toHaveLength(1);
    await press('z', { ctrlKey: true });
    await pass(100);
    expect(lab.cluster!.settings).toMatchObject({ places: null, latency: fixed(15) });
    expect(drawnSites()).toEqual([]);
  });

  it('reads a file for a pair of sites as whole round trips, never as disk writes', async () => {
    const { button, field } = await startWith({});
    await click(button('Sites'));
    const load = (content: string) => {
      const input = field('us-east – london').closest('.field')!.querySelector('input[type="file"]')!;
      Object.defineProperty(input, 'files', { value: [new File([content], 'link.txt')], configurable: true });
      input.dispatchEvent(new Event('change'));
    };
    load([1, 2].map((n) => `64 bytes from 192.0.2.2: icmp_seq=${n} ttl=56 time=${42 + n}.0 ms`).join('\n'));
    await eventually(() => {
      expect(field('us-east – london').value).toBe('empirical:43/44');
    });
    load(readFileSync('test/fixtures/advise/disk/fio-usec.txt', 'utf8'));
    await eventually(() => {
      expect(document.body.textContent).toContain('link.txt: This is fio output');
    });
    expect(field('us-east – london').value).toBe('empirical:43/44');
  });

  it('takes regions, own names and round trips, and returns to one site', async () => {
    const { pass, button, field, text, lab } = await startWith({});
    await click(button('Sites'));
    await click(button('Two regions'));
    expect(text()).toContain('Losing the site us-east loses the majority');
    await choose('Region of site 2', 'tokyo');
    expect(field('us-east – tokyo').value).toBe('172');
    await type(field('Name of site 2'), 'mars:1');
    expect(problem()).toBe('A site name must have 1 to 40 letters, digits and hyphens.');
    await type(field('Name of site 2'), '<b>mars');
    await type(field('us-east – <b>mars'), '90');
    await assign('E in <b>mars');
    await click(button('Apply'));
    await pass(500);
    expect(lab.cluster!.settings.places!.roundTrips).toEqual({ 'us-east': { '<b>mars': fixed(90) } });
    expect(drawnSites()).toEqual(['Site us-east: A, C', 'Site <b>mars: B, D, E']);
    await click(button('Sites'));
    await click(button('One site'));
    await pass(500);
    expect(lab.cluster!.settings.places).toBeNull();
    expect(ring().textContent).not.toContain('mars');
  });

  it('refuses a site without nodes and two sites of one name', async () => {
    const { button, field } = await startWith({});
    await click(button('Sites'));
    await assign('C in london');
    expect(problem()).toBe('No node is in singapore. Assign one, or remove the site.');
    await type(field('Name of site 3'), 'london');
    expect(problem()).toBe('Two sites are named london. Rename or remove one.');
    expect(button('Apply')).toHaveProperty('disabled', true);
    await click(button('Remove site 3'));
    expect(problem()).toBeUndefined();
  });

  it('preserves the round trips that have no input field', async () => {
    const places = parsePlaces('a+a+b@a:a=5@a:b=70@b:a=20');
    const { pass, button, lab } = await startWith({ nodes: 3, places });
    await click(button('Sites'));
    await assign('B in b');
    await click(button('Apply'));
    await pass(500);
    expect(lab.cluster!.settings.places).toEqual({ ...places, sites: ['a', 'b', 'b'] });
  });

  it('keeps every site in a smaller cluster, and says so', async () => {
    const { pass, field, text } = await startWith({ places: parsePlaces('a+a+b+b+c@1') });
    await type(field('Nodes'), '3');
    await pass(100);
    expect(lastCall('startCluster')).toMatchObject({ nodes: 3, places: { sites: ['a', 'b', 'c'] } });
    expect(text()).toContain('every site keeps one');
  });
});

describe('the jitter field', () => {
  it('stores a uniform delay, and keeps its value when the latency or the sites change', async () => {
    const { pass, button, field, lab } = await startWith({ latency: fixed(15) });
    await type(field('jitter'), '3');
    expect(lastCall('retune')).toEqual({ latency: { kind: 'uniform', minMs: 12, maxMs: 18 } });
    expect([field('Latency, one way').value, field('jitter').value]).toEqual(['15', '±3']);
    await type(field('Latency, one way'), '20');
    expect(lastCall('retune')).toEqual({ latency: { kind: 'uniform', minMs: 17, maxMs: 23 } });
    await click(button('Sites'));
    await click(button('Apply'));
    await pass(100);
    expect(lab.cluster!.settings.places!.roundTrips['us-east']!['london']).toMatchObject({
      minMs: 74,
      maxMs: 86,
    });
    await click(button('Sites'));
    expect([field('us-east – london').value, field('jitter').value]).toEqual(['80', '±3']);
  });

  it('refuses more than the latency, follows a lower latency with a notice, and is off for a varying one', async () => {
    const { field, text, lab } = await startWith({ latency: { kind: 'uniform', minMs: 10, maxMs: 20 } });
    await type(field('jitter'), '± 16');
    expect(field('jitter').getAttribute('aria-description')).toBe(
      'A jitter of 16 ms exceeds the latency, which is 15 ms.',
    );
    expect(lab.calls.some(({ name }) => name === 'retune')).toBe(false);
    await type(field('Latency, one way'), '2');
    expect(field('jitter').value).toBe('±2');
    expect(text()).toContain('Jitter is now ± 2 ms');
    await type(field('Latency, one way'), 'lognormal:5:0.5');
    expect(field('jitter').disabled).toBe(true);
    expect(field('jitter').getAttribute('aria-description')).toContain('varies already');
  });

  it('shows a typed uniform delay around the same latency as jitter', async () => {
    const { field } = await startWith({ latency: fixed(15) });
    await type(field('Latency, one way'), 'uniform:10:20');
    expect([field('Latency, one way').value, field('jitter').value]).toEqual(['15', '±5']);
  });

  it('applies with the sites to the next cluster of another system', async () => {
    const { button, field } = await startWith({ latency: fixed(15) });
    await showMoreSettings();
    await choose('System', 'etcd');
    await type(field('jitter'), '3');
    await click(button('Sites'));
    await click(button('Apply'));
    await click(button(/^Start \d members of etcd/));
    expect(lastCall('startCluster')).toMatchObject({
      system: 'etcd',
      latency: { kind: 'uniform', minMs: 0, maxMs: 1 },
      places: { roundTrips: { 'us-east': { london: { minMs: 74, maxMs: 86 } } } },
    });
  });
});

describe('a site is cut off', () => {
  it('from the Partition menu, and named under the ring', async () => {
    const { pass, button, text } = await startWith({ places: THREE_REGIONS });
    await click(button('Partition'));
    expect(button('Cut off london').textContent).toContain('a majority: 3 of 5');
    await click(button('Cut off london'));
    await pass(100);
    expect(lastCall('act')).toEqual({
      type: 'partition',
      groups: [
        [1, 3, 4],
        [2, 5],
      ],
    });
    expect(text()).toContain('Partition ACD / BE: site london is cut off.');
  });

  it('from a node’s menu, which says when no majority is left', async () => {
    const { button } = await startWith({ places: parsePlaces('us-east+london') });
    await click(document.querySelector('[data-node="3"]')!);
    expect(button('Cut off us-east').textContent).toContain('leaves no majority');
    await click(button('Cut off us-east'));
    expect(lastCall('act')).toEqual({
      type: 'partition',
      groups: [
        [2, 4],
        [1, 3, 5],
      ],
    });
  });

  it('in the Partition dialog, which says when no side has a majority', async () => {
    const { button, press, text } = await startWith({ nodes: 4, places: parsePlaces('us-east+london') });
    await press('g');
    expect(text()).not.toContain('No side has a majority.');
    await click(button('Cut off london'));
    expect(text()).toContain('Partition AC / BD');
    expect(text()).toContain('No side has a majority.');
  });
});
