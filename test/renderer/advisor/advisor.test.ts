// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { AdviceRequest } from '../../../src/shared/predict/adviceRequest';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { medianOf } from '../../../src/shared/delays/delayTail';
import { useSmallSamples } from '../../tools/advisor/smallSamples';
import { choose, click, oneWindow, settle, type, type OpenWindow } from '../support';

const { start } = oneWindow();
let open: OpenWindow;
beforeEach(async () => {
  useSmallSamples();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  open = await start({ screen: 'runs', settings: FIRST_SETTINGS });
  await open.pass(500);
  useAdvisorStore().system = 'etcd';
});
afterEach(() => {
  vi.useRealTimers();
});

const questions = (): AdviceRequest[] =>
  open.lab.calls.filter(({ name }) => name === 'advise').map(({ argument }) => argument as AdviceRequest);

async function openAdvisor(): Promise<void> {
  await click(open.button('Advisor'));
  await settle();
}

async function measure(): Promise<void> {
  await click(open.button('Test'));
  await click(open.button('Measure on etcd'));
}

/** Live asks for predictions in the background. */
const commands = ({ lab }: OpenWindow) => lab.calls.filter(({ name }) => !/^(predict|forecast)/.test(name));

describe('an action on outdated advice', () => {
  const disk = () => open.lab.cluster?.settings.persist;

  it.each([
    { action: 'Try it live', take: () => click(open.button('Try it live')) },
    { action: 'Measure', take: measure },
  ])('waits for the advice on the new inputs: $action', async ({ take }) => {
    await openAdvisor();
    await type(open.field('Disk write'), '9');
    await take();
    expect(questions().at(-1)?.environment.persist).toMatchObject(disk()!);
    expect(medianOf(disk()!)).toBe(9);
  });

  it('copies a block of the advice for the new inputs', async () => {
    const writeText = vi.fn(() => Promise.resolve());
    vi.stubGlobal('navigator', { userAgent: navigator.userAgent, clipboard: { writeText } });
    useAdvisorStore().statePause('etcd', 1500);
    await openAdvisor();
    const shown = () => document.querySelector('[aria-label="Verdict"] pre')!.textContent;
    const earlier = shown();
    await type(open.field('Stall to survive'), '2500');
    await click(open.button(/^Copy$/));
    expect(shown()).not.toBe(earlier);
    expect(writeText.mock.calls).toEqual([[shown()]]);
  });

  it('opens the menu of the new chart', async () => {
    await openAdvisor();
    await type(open.field('Disk write'), '9');
    await click(open.button(/^Options for /));
    expect(useAdvisorStore().isComplete).toBe(true);
    expect(open.button(/^Options for /).getAttribute('aria-expanded')).toBe('true');
  });

  it('opens no menu of outdated advice by a key', async () => {
    await openAdvisor();
    open.lab.adviceWaits = true;
    await type(open.field('Disk write'), '9');
    open.button('Test').dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    await settle();
    expect(open.text()).toContain('Waiting for the advice…');
    expect(open.text()).not.toContain('Measure on etcd');
  });

  it('is named if the new advice does not offer it', async () => {
    await openAdvisor();
    await type(open.field('Elections observed'), '12');
    await click(open.button('Try it live'));
    expect(open.text()).toContain('no longer offers “Try it live”');
    expect(open.text()).toContain('Copy the new settings');
  });

  it('is dropped with a message if the inputs change again', async () => {
    await openAdvisor();
    open.lab.adviceWaits = true;
    await type(open.field('Disk write'), '9');
    await click(open.button('Try it live'));
    await type(open.field('Disk write'), '8');
    expect(open.text()).toContain('your click was not carried out');
  });

  it('is not taken while a field is invalid', async () => {
    await openAdvisor();
    await type(open.field('Disk write'), 'slow');
    await click(open.button('Try it live'));
    expect(open.text()).toContain('“slow” is not valid for “Disk write”');
    expect(commands(open).filter(({ name }) => name === 'retune')).toEqual([]);
  });

  it('is dropped if the user stops the advice', async () => {
    await openAdvisor();
    open.lab.adviceWaits = true;
    await type(open.field('Disk write'), '9');
    await click(open.button('Try it live'));
    expect(open.text()).toContain('Waiting for the advice…');
    await click(open.button('Stop'));
    expect(open.text()).not.toContain('Waiting for the advice…');
    expect(disk()).toBeUndefined();
  });
});

describe('the advisor screen', () => {
  it.each([
    ['the first choice', null, () => click(open.button('My own implementation'))],
    ['the list of systems', 'etcd', () => choose('System', 'My own implementation')],
  ])('leads from %s to Live for an implementation of one’s own', async (_, system, take) => {
    useAdvisorStore().system = system;
    await openAdvisor();
    await take();
    expect(open.button('Live').getAttribute('aria-current')).toBe('page');
    expect(useAdvisorStore().system).toBe(system);
  });

  it('waits for a running measurement to end, unless the user asks for advice now', async () => {
    await open.press('m');
    await open.pass(300);
    await openAdvisor();
    expect(questions()).toHaveLength(0);
    expect(open.text()).toContain('simulating would disturb it');
    await click(open.button('Stop'));
    await open.pass(500);
    expect(questions()).toHaveLength(1);
  });

  it('requests new advice shortly after the form changes, using the latest values', async () => {
    await openAdvisor();
    await type(open.field('Downtime goal'), '250');
    await type(open.field('Split votes'), '5');
    expect(questions()).toHaveLength(1);
    vi.advanceTimersByTime(400);
    await settle();
    expect(questions()).toHaveLength(2);
    expect(questions()[1]?.goal).toMatchObject({ p99DowntimeMs: 250, splitVotes: 0.05 });
  });

  it('can be stopped', async () => {
    open.lab.adviceWaits = true;
    await openAdvisor();
    expect(open.text()).toMatch(/Simulating elections…/);
    await click(open.button('Stop'));
    expect(open.text()).toMatch(/no advice for these inputs yet/);
    open.lab.adviceWaits = false;
    await click(open.button('Recalculate'));
    expect(open.text()).toMatch(/Keep the defaults/);
  });

  it('retunes the live cluster to the setting, with the environment’s delay and loss, and shows it', async () => {
    await openAdvisor();
    await click(open.button('Three zones'));
    vi.advanceTimersByTime(400);
    await settle();
    await click(open.button('Try it live'));
    const change = open.lab.calls.find(({ name }) => name === 'retune')?.argument;
    expect(change).toMatchObject({
      electionTimeoutMinMs: 900,
      electionTimeoutMaxMs: 1900,
      heartbeatMs: 100,
      latency: { kind: 'lognormal', medianMs: 0.75 },
      loss: 0.0001,
    });
    expect(open.button('Live').getAttribute('aria-current')).toBe('page');
  });

  it('hands its goals to Live, which judges the crashes by them, and Undo takes them back', async () => {
    await openAdvisor();
    await type(open.field('Downtime goal'), '5000');
    await measure();
    await open.pass(500);
    expect(open.field('Downtime goal').value).toBe('5000');
    expect(open.text()).toContain('The Advisor’s goals replace those of Live.');
    await click(open.button('Stop'));
    await open.pass(500);
    await click(open.button('Undo settings change'));
    await click(open.button('Stop it and continue'));
    await open.pass(500);
    expect(open.field('Downtime goal').value).toBe('');
  });

  it('neither measures nor navigates away if the cluster rejects the setting', async () => {
    await openAdvisor();
    vi.spyOn(open.lab, 'startCluster').mockRejectedValue(new Error('A link refuses.'));
    await measure();
    expect(open.text()).toContain('A link refuses.');
    expect(open.lab.calls.some(({ name }) => name === 'measure')).toBe(false);
    expect(open.button('Advisor').getAttribute('aria-current')).toBe('page');
  });

  it('leaves the Measure options unchanged', async () => {
    await click(open.button('Live'));
    await click(open.button('Measurement options'));
    await choose('Until', 'number of trials');
    await type(open.field('Trials'), '7');
    await open.press('Escape');
    await openAdvisor();
    await measure();
    await open.pass(99);
    await click(open.button('Stop'));
    await open.pass(99);
    await open.press('m');
    const measured = open.lab.calls.filter(({ name }) => name === 'measure').map(({ argument }) => argument);
    expect(measured).toMatchObject([{ trials: 100 }, { trials: 7 }]);
  });

  it('cancels an unfinished chart before it measures, and draws it afterwards', async () => {
    vi.spyOn(open.lab, 'adviseTradeOff').mockReturnValueOnce(new Promise(() => undefined));
    const stopped = vi.spyOn(open.lab, 'stopAdvising');
    await openAdvisor();
    await measure();
    expect(stopped).toHaveBeenCalledTimes(1);
    await open.pass(99);
    await click(open.button('Stop'));
    await open.pass(99);
    await openAdvisor();
    expect(document.querySelector('[aria-label="Trade-off"] [role="img"]')).not.toBeNull();
  });

  it('shows the verdict before its chart, and keeps the verdict if the chart is stopped or fails', async () => {
    const chart = () =>
      document.querySelector('[aria-label="Trade-off"] [role="img"]')?.getAttribute('aria-label');
    const traded = vi.spyOn(open.lab, 'adviseTradeOff').mockReturnValueOnce(new Promise(() => undefined));
    await openAdvisor();
    expect(open.text()).toMatch(/Keep the defaults.*Simulating other timeouts…/);
    await click(open.button('Stop'));
    traded.mockRejectedValueOnce(new Error('The worker died.'));
    await click(open.button('Recalculate'));
    expect(open.text()).toMatch(/Keep the defaults.*The worker died/);
    await click(open.button('Recalculate'));
    expect(chart()).toMatch(/Default: election-timeout 1000 ms/);
    expect(open.text()).not.toContain('Recalculate');
  });
});
