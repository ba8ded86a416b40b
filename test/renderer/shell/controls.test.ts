// @module-tag slow
import { describe, expect, it } from 'vitest';
import { useActions } from '../../../src/renderer/actions/useActions';
import { useMeasurementStore } from '../../../src/renderer/state/measurement/measurementStore';
import { useViewStore } from '../../../src/renderer/state/view/viewStore';
import { choose, click, oneWindow, settle, showMoreSettings } from '../support';

const { start, lastCall } = oneWindow();

const textOf = (selector: string) => document.querySelector(selector)?.textContent;
const topButtons = (selector = 'button') =>
  [...document.querySelectorAll(`header.top ${selector}`)].map((button) => button.textContent.trim());

async function live() {
  const window = await start();
  await window.pass(1000);
  return window;
}

describe('the top bar', () => {
  it.each(['Experiments', 'Learn'])('has no controls of the live cluster on %s', async (screen) => {
    const { button } = await live();
    await click(button(screen));
    expect([textOf('header.top h1'), topButtons()]).toEqual([screen, []]);
  });

  it('can stop a measurement from Experiments', async () => {
    const { button, press, pass } = await live();
    await press('m');
    await pass(100);
    await click(button('Experiments'));
    expect(topButtons()).toEqual(['Stop']);
  });

  it('has no primary button, and the main action measures a kind without elections', async () => {
    await live();
    useMeasurementStore().options.kind = 'steady';
    await settle();
    expect([topButtons('.primary'), textOf('.primary')]).toEqual([[], 'MeasureM']);
  });
});

describe('the ring’s menu', () => {
  it('sets the cluster’s speed', async () => {
    const { button } = await live();
    await click(button('Full speed'));
    await click(button('30 × slower'));
    expect(lastCall('act')).toEqual({ type: 'slowMotion', times: 30 });
  });

  it('shows the message legend while the view is paused, the ring is enlarged or the menu keeps it', async () => {
    const { button, press } = await live();
    const legend = () => textOf('[aria-label="Message legend"]');
    const toggles = [
      () => press(' '),
      () => click(button(/^(Enlarge the ring|Restore size)/)),
      () => click(button('Full speed')).then(() => click(button('Message legend'))),
    ];
    for (const toggle of toggles) {
      expect(legend()).toBeUndefined();
      await toggle();
      expect(legend()).toMatch(/^heartbeat ?entries ?vote request ?reply/);
      await toggle();
    }
  });
});

it('the commit chart names the values chosen in its menu or the palette', async () => {
  const { button } = await live();
  await click(button('Options for Terms and commits'));
  await click(button('commit latency'));
  expect(textOf('[aria-label="Terms and commits"] .history')).toContain('commit latency, ms');
  useActions().nextCommitMode.run();
  await settle();
  expect(textOf('[aria-label="Terms and commits"] .history')).toContain('commit index');
});

it('the plot’s menu leads to the logs, and one button back', async () => {
  const { button } = await live();
  await click(button('Options for Terms and commits'));
  await click(button('Logs or charts'));
  expect(textOf('[aria-label="Terms and commits"]')).toBeUndefined();
  await click(button('Show charts'));
  expect(textOf('[aria-label="Terms and commits"]')).toBeDefined();
});

it('System is folded away with More settings, and another system is the title of the settings', async () => {
  await live();
  expect(textOf('[aria-label="Cluster settings"]')).not.toContain('System');
  await showMoreSettings();
  await choose('System', 'etcd');
  useViewStore().moreSettingsOpen = false;
  await settle();
  expect(textOf('[aria-label="Cluster settings"] h2')).toBe('etcd');
});
