// @module-tag slow
import { describe, expect, it, vi } from 'vitest';
import type { Action } from '../../src/shared/cluster/action';
import { PRESETS } from '../../src/shared/systems/presets';
import { LabError } from '../../src/shared/basics/errors';
import { DEFAULT_SETTINGS } from '../../src/shared/cluster/settings';
import { parsePlaces } from '../../src/shared/delays/placesText';
import { choose, click, oneWindow, showDetails, settle, type, type OpenWindow } from './support';
import { eventually } from '../eventually';

const { start, opened, lastCall } = oneWindow();

describe('at launch, the window', () => {
  it('says that processes are starting until the first frame', async () => {
    const { text } = await start();
    expect(text()).toContain('Starting 5 node processes…');
  });

  it('shows five nodes, and then the leader and its term', async () => {
    const { pass, text } = await start();
    await pass(1500);
    expect(text()).toMatch(/Five nodes ?5 processes on loopback UDP/);
    expect(text()).toMatch(/[A-E] leads term 1/);
    expect(document.querySelectorAll('[data-node]')).toHaveLength(5);
    expect(document.querySelector('[data-node="1"]')?.getAttribute('aria-label')).toMatch(
      /^Node A, .*term 1/,
    );
  });

  it('says that the cluster is starting for as long as the lab starts it', async () => {
    const { lab, pass, press, text } = await start();
    await lab.stopCluster();
    lab.isStarting = true;
    await pass(100);
    for (const key of ['k', 'm', '.']) await press(key);
    expect(text()).toContain('Starting 5 node processes…');
    expect(text()).toContain('The cluster is starting.');
    expect(document.body.innerHTML).not.toContain('No cluster is running');
  });

  it('offers to start a cluster when none is running', async () => {
    const { lab, pass, text, button } = await start();
    await lab.stopCluster();
    await pass(33);
    expect(text()).toContain('No cluster is running');
    await click(button('Start 5 nodes'));
    expect(lastCall('startCluster')).toMatchObject({ nodes: 5 });
    await pass(1500);
    expect(text()).toMatch(/leads term/);
  });

  it('reports a lost connection to the lab, and what to do if it stays lost', async () => {
    const { lab, pass, text, button } = await start();
    await pass(1500);
    lab.lose(1);
    await settle();
    expect(document.querySelector('[role="alert"]')?.textContent).toContain('The lab is not responding.');
    expect(button('Crash leader').getAttribute('aria-disabled')).toBe('true');
    lab.lose(5);
    await settle();
    expect(text()).toContain('open the address it printed');
  });
});

describe('the settings panel', () => {
  it('retunes the running cluster when a bound is typed, and undoes it', async () => {
    const { pass, field, press } = await start();
    await pass(1500);
    await type(field('to'), '200');
    expect(lastCall('retune')).toEqual({ electionTimeoutMaxMs: 200 });
    await pass(100);
    expect(field('to').value).toBe('200');
    await press('z', { ctrlKey: true });
    await pass(100);
    expect(lastCall('retune')).toEqual({ electionTimeoutMaxMs: 300 });
    expect(field('to').value).toBe('300');
  });

  it('retunes on each key press on a slider thumb, and undoes one at a time', async () => {
    const { pass, field, press } = await start();
    await pass(1500);
    const thumb = document.querySelector<HTMLElement>('[aria-label="Longest election timeout"]')!;
    thumb.focus();
    for (const max of [301, 302]) {
      thumb.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
      await pass(66);
      expect(lastCall('retune')).toEqual({ electionTimeoutMaxMs: max });
      expect(field('to').value).toBe(String(max));
    }
    await press('z', { ctrlKey: true });
    await pass(66);
    expect(field('to').value).toBe('301');
  });

  it('keeps the range’s proportion when a typed minimum passes the maximum', async () => {
    const { pass, field } = await start();
    await pass(1500);
    await type(field('Minimum timeout'), '400');
    expect(lastCall('retune')).toEqual({ electionTimeoutMinMs: 400, electionTimeoutMaxMs: 800 });
  });

  it('marks an invalid number, states the allowed range, and sends nothing', async () => {
    const { pass, field, lab } = await start();
    await pass(1500);
    await type(field('Heartbeat'), 'soon');
    expect(field('Heartbeat').getAttribute('aria-invalid')).toBe('true');
    expect(field('Heartbeat').getAttribute('aria-description')).toBe('Enter a number from 0.5 to 60000 ms.');
    await type(field('Latency, one way'), 'uniform:40:30');
    expect(field('Latency, one way').getAttribute('aria-description')).toContain('is not a delay');
    expect(lab.calls.some((call) => call.name === 'retune')).toBe(false);
  });

  it('accepts a delay in the CLI’s short form', async () => {
    const { pass, field } = await start();
    await pass(1500);
    await type(field('Latency, one way'), 'uniform:30:40');
    expect(lastCall('retune')).toEqual({ latency: { kind: 'uniform', minMs: 30, maxMs: 40 } });
  });

  it('warns about valid but unwise settings', async () => {
    const { pass, field, text } = await start({ settings: { latency: { kind: 'fixed', ms: 15 } } });
    await pass(1500);
    expect(text()).not.toContain('followers depose a live leader');
    await type(field('Heartbeat'), '200');
    expect(text()).toContain('followers depose a live leader');
  });

  it('predicts for the edited settings, by formula alone where nothing is simulated', async () => {
    const { lab, pass, field, text } = await start({ settings: { latency: { kind: 'fixed', ms: 15 } } });
    lab.simulate = false;
    await pass(1500);
    await type(field('to'), '250');
    await showDetails();
    expect(text()).toMatch(/split votes ?≈11% ?n\/a/);
    expect(text()).toMatch(/downtime p50 ?n\/a ?n\/a/);
  });

  it('predicts nothing until it knows the cluster’s settings', async () => {
    const { lab, pass } = await start({ settings: { electionTimeoutMaxMs: 190 } });
    expect(lab.calls.some(({ name }) => name === 'predict')).toBe(false);
    await pass(100);
    const asked = lab.calls.filter(({ name }) => name === 'predict').map(({ argument }) => argument);
    expect(asked[0]).toMatchObject({ settings: { electionTimeoutMaxMs: 190 } });
  });

  it('shows the cost of short timeouts once the cluster has measured heartbeat lateness', async () => {
    const { lab, pass, field, text } = await start();
    lab.cluster!.knowsHeartbeats = false;
    await pass(1500);
    await type(field('to'), '250');
    await showDetails();
    await eventually(() => {
      expect(text()).toMatch(/spurious elections ?n\/a/);
    });
    lab.cluster!.knowsHeartbeats = true;
    await pass(300);
    await eventually(() => {
      expect(text()).toMatch(/spurious elections ?0\.\d+ per day ?stalls ?assumed, not measured/);
    });
  });

  it('predicts again after a measurement, even if the user left the screen meanwhile', async () => {
    const { lab, pass, press, field, button, text } = await start();
    const asked = (): number =>
      lab.calls.filter(({ name, argument }) => name === 'predict' && argument.elections > 0).length;
    lab.simulate = false;
    await pass(1500);
    await type(field('to'), '250');
    // The lab declines to simulate.
    await eventually(() => {
      expect(asked()).toBe(2);
    });
    await press('m');
    await pass(100);
    await click(button('Runs'));
    lab.simulate = true;
    await lab.stopMeasure();
    await pass(100);
    await click(button('Live'));
    await showDetails();
    await eventually(() => {
      expect(text()).toMatch(/downtime p50 ?\d+ ms/);
    });
  });

  it('applies a preset at once', async () => {
    const { pass, button, text, field } = await start();
    await pass(1500);
    await click(button('Presets'));
    expect(text()).toContain(PRESETS[1]!.about);
    await click(button('Narrow range'));
    expect(lastCall('retune')).toMatchObject({
      electionTimeoutMaxMs: 155,
      latency: { kind: 'fixed', ms: 0.5 },
    });
    await pass(100);
    expect(field('to').value).toBe('155');
  });

  it('turns off the previous preset’s options, and lists what a new preset leaves unchanged', async () => {
    const { pass, button, text, lab } = await start({
      settings: {
        latency: { kind: 'fixed', ms: 15 },
        places: parsePlaces('a+b+c@1'),
        clientLoadPerSecond: 20,
      },
    });
    await pass(1500);
    await click(button('Presets'));
    await click(button(/^etcd/));
    expect(lastCall('retune')).toMatchObject({ preVote: true, checkQuorum: true });
    expect(text()).toContain('etcd applied. Unchanged: latency 15 ms, sites, load 20/s.');
    await pass(100);
    await click(button('Presets'));
    await click(button('Narrow range'));
    await pass(100);
    expect(lab.cluster!.settings).toMatchObject({ preVote: false, checkQuorum: false });
  });

  it('shows the most harmful remark, and all of them on request', async () => {
    const { pass } = await start({
      settings: { loss: 0.4, heartbeatMs: 200, latency: { kind: 'fixed', ms: 100 } },
    });
    await pass(1500);
    expect(document.querySelector('.panel .brief')!.textContent).toBe('A vote outlasts the timeout.+2');
    await click(document.querySelector<HTMLElement>('.panel .others')!);
    const remarks = [...document.querySelectorAll('.panel .remark')].map((one) => one.textContent);
    expect(remarks).toHaveLength(3);
    expect(remarks[1]).toContain('depose a live leader');
    expect(remarks[2]).toContain('won and lost by luck');
  });

  it('starts a new cluster for a new node count, and keeps what is typed meanwhile', async () => {
    const { pass, field, lab } = await start();
    await pass(1500);
    const startCluster = lab.startCluster.bind(lab);
    let started!: () => void;
    lab.startCluster = (wanted) =>
      new Promise<void>((resolve) => (started = resolve)).then(() => startCluster(wanted));
    await type(field('Nodes'), '7');
    await pass(100);
    await type(field('to'), '420');
    started();
    await pass(100);
    await pass(1500);
    expect([lab.cluster!.settings.electionTimeoutMaxMs, field('to').value]).toEqual([420, '420']);
    expect(document.querySelectorAll('[data-node]')).toHaveLength(7);
  });

  it('locks no field between the start of a cluster and its first frame', async () => {
    const { pass, field, lab } = await start();
    await pass(1500);
    await lab.stopCluster();
    await pass(100);
    expect(field('Latency, one way').disabled).toBe(false);
    await type(field('Latency, one way'), '0.3');
    await lab.startCluster(DEFAULT_SETTINGS);
    await pass(200);
    expect(lab.cluster!.settings.latency).toEqual({ kind: 'fixed', ms: 0.3 });
  });

  it('shows an edit for as long as the lab takes to apply it', async () => {
    const { pass, field, lab } = await start();
    await pass(1500);
    const retune = lab.retune.bind(lab);
    let answer!: () => void;
    lab.retune = (change) => new Promise<void>((resolve) => (answer = resolve)).then(() => retune(change));
    vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000);
    await type(field('to'), '420');
    vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000);
    await pass(200);
    expect(field('to').value).toBe('420');
    answer();
    await settle();
    await pass(200);
    expect([lab.cluster!.settings.electionTimeoutMaxMs, field('to').value]).toEqual([420, '420']);
  });

  it.each([
    ['sends an edit again that reached a busy lab', 'busy', '420'],
    ['takes back an edit that the lab refuses, and says why', 'bad-argument', '300'],
  ] as const)('%s', async (_, code, shown) => {
    const { pass, field, lab, text } = await start();
    await pass(1500);
    vi.spyOn(lab, 'retune').mockRejectedValueOnce(new LabError(code, 'Not this one.'));
    await type(field('to'), '420');
    await pass(200);
    expect([String(lab.cluster!.settings.electionTimeoutMaxMs), field('to').value]).toEqual([shown, shown]);
    expect(text().includes('Not this one.')).toBe(shown === '300');
  });
});

describe('on the Live screen', () => {
  it('K crashes the leader, the ring shows it, and R restarts it', async () => {
    const { pass, press, text, lab } = await start();
    await pass(1500);
    const leader = lab.cluster!.leader!.id;
    await press('k');
    await pass(66);
    expect(text()).toContain('no leader');
    expect(document.querySelector(`[data-node="${leader}"]`)?.getAttribute('aria-label')).toContain(
      'crashed',
    );
    await pass(2000);
    expect(text()).toMatch(/leads term [2-9]/);
    await press('r');
    await pass(500);
    expect(document.querySelector('[aria-label*="crashed"]')).toBeNull();
  });

  it('a partition is described in words and can be healed', async () => {
    const { pass, press, text } = await start();
    await pass(1500);
    await press('p');
    await pass(2000);
    expect(document.querySelector('.ring .faults')!.textContent).toMatch(/^[A-E] is isolated\./);
    expect(document.querySelector('.ring .cuts')).toBeNull();
    expect(text()).toContain('old leader');
    await press('h');
    await pass(500);
    expect(document.querySelector('.ring .faults')!.textContent).toBe('');
  });

  it('dragging or arrow keys partition the cluster, and the group that can elect is named', async () => {
    const { pass, press } = await start();
    await pass(1500);
    await press('g');
    const dialog = document.querySelector('[role="dialog"]')!;
    const chip = (node: number) => dialog.querySelector<HTMLElement>(`[data-chip="${node}"]`)!;
    const submit = () =>
      dialog.querySelector('form')!.dispatchEvent(new Event('submit', { cancelable: true }));
    expect(dialog.textContent).toContain('All nodes are on one side.');
    chip(4).dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }));
    await settle();
    expect(document.activeElement).toBe(chip(4));
    chip(2).dispatchEvent(new Event('dragstart'));
    dialog.querySelector('[aria-label="Side 2"]')!.dispatchEvent(new Event('drop', { cancelable: true }));
    await settle();
    expect(dialog.textContent).toContain('can elect a leader: 3 of 5');
    expect(dialog.textContent).toContain('no majority: 2 of 5');
    expect(dialog.textContent).toContain('Partition ACE / BD');
    submit();
    await pass(66);
    expect(lastCall('act')).toEqual({
      type: 'partition',
      groups: [
        [1, 3, 5],
        [2, 4],
      ],
    });
    expect(document.querySelector('.ring .faults')!.textContent).toContain('Partition ACE / BD.');
    await press('g');
    expect(document.querySelector('[aria-label="Side 2"]')!.querySelectorAll('[data-chip]')).toHaveLength(2);
  });

  it('the Partition button leads to the choice of sides', async () => {
    const { pass, button } = await start();
    await pass(1500);
    await click(button('Partition'));
    await click(button('Partition into sides…'));
    expect(document.querySelectorAll('[role="dialog"] [data-chip]')).toHaveLength(5);
  });

  it('a key opens a node’s menu, and the chosen action runs', async () => {
    const { pass, button } = await start();
    await pass(1500);
    const node = document.querySelector('[data-node="3"]')!;
    node.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    await settle();
    await click(button('Isolate'));
    expect(lastCall('act')).toEqual({ type: 'isolate', node: 3 });
  });

  it('the first click after dragging a link opens the inspector’s menu', async () => {
    const { pass, press, button } = await start();
    await pass(1500);
    await press('2');
    const stage = document.querySelector('.stage')!;
    const pointer = (type: string, clientX: number) =>
      new PointerEvent(type, { bubbles: true, button: 0, clientX, clientY: 0 });
    document.querySelector('[data-node="2"]')!.dispatchEvent(pointer('pointerdown', 0));
    stage.dispatchEvent(pointer('pointermove', 50));
    stage.dispatchEvent(pointer('pointerup', 50));
    await settle();
    expect(document.querySelector('[role="menu"]')).toBeNull();
    await click(button('Actions'));
    expect(document.querySelector('[role="menu"]')).not.toBeNull();
  });

  it('a link can override some conditions, inherits the rest, and shows them when reopened', async () => {
    const { pass, button, field, text, lab } = await start({
      settings: { latency: { kind: 'fixed', ms: 15 } },
    });
    await pass(1500);
    const openDialog = async (): Promise<Element> => {
      await click(document.querySelector('[data-link="2-4"]')!);
      await click(button('Loss, latency, duplication…'));
      return document.querySelector('[role="dialog"]')!;
    };
    const lossIn = (dialog: Element): HTMLInputElement => {
      const loss = [...dialog.querySelectorAll('label')].find((label) => label.textContent.trim() === 'Loss');
      return document.getElementById(loss!.htmlFor) as HTMLInputElement;
    };
    const inDialog = await openDialog();
    await type(lossIn(inDialog), '20');
    expect(field('Latency').value).toBe('15');
    inDialog.querySelector('form')!.dispatchEvent(new Event('submit', { cancelable: true }));
    await settle();
    const own = { type: 'condition', loss: 0.2, delay: null, duplicate: null };
    expect(lab.calls.filter((call) => call.name === 'act').map((call) => call.argument)).toEqual([
      { ...own, from: 2, to: 4 },
      { ...own, from: 4, to: 2 },
    ]);
    await pass(66);
    expect(text()).toContain('loss 20%');
    expect(lossIn(await openDialog()).value).toBe('20');
  });

  it('a node can have its own timeout range', async () => {
    const { pass, button, field } = await start();
    await pass(1500);
    document.querySelector('[data-node="3"]')!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
    await settle();
    await click(button('Timeout range…'));
    await type(field('From'), '50');
    document.querySelector('[role="dialog"] form')!.dispatchEvent(new Event('submit', { cancelable: true }));
    await settle();
    expect(lastCall('act')).toEqual({ type: 'nodeTimeout', node: 3, range: { minMs: 50, maxMs: 300 } });
  });

  it('one node’s disk can be made slow', async () => {
    const { pass, button, field } = await start();
    await pass(1500);
    document.querySelector('[data-node="3"]')!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
    await settle();
    await click(button('Slow disk…'));
    await type(field('Write latency'), 'uniform:5:20');
    document.querySelector('[role="dialog"] form')!.dispatchEvent(new Event('submit', { cancelable: true }));
    await settle();
    const delay = { kind: 'uniform', minMs: 5, maxMs: 20 };
    expect(lastCall('act')).toEqual({ type: 'slowDisk', node: 3, delay });
    await pass(66);
    expect(document.querySelector('[data-node="3"] .slow-disk')).not.toBeNull();
  });

  it('nodes can be added and removed, and Undo restores a removed one', async () => {
    const { lab, text, pass, press, button } = await start();
    await pass(1500);
    const drawn = () =>
      [...document.querySelectorAll('[data-node]')].map((node) => node.getAttribute('data-node'));
    await press('n');
    expect(lastCall('act')).toEqual({ type: 'add', node: null });
    await pass(500);
    expect(document.querySelector('[data-node="6"]')?.getAttribute('aria-label')).toContain('follower');
    const node = document.querySelector('[aria-label*="follower"]')!;
    const id = Number(node.getAttribute('data-node'));
    node.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
    await settle();
    await click(button('Remove from the cluster'));
    expect(lastCall('act')).toEqual({ type: 'remove', node: id });
    await pass(66);
    expect(drawn()).not.toContain(String(id));
    expect(drawn()).toHaveLength(5);
    await click(button('Undo'));
    expect(lastCall('act')).toEqual({ type: 'add', node: id });

    await pass(500);
    document
      .querySelector(`[data-node="${id}"]`)!
      .dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
    await settle();
    await click(button('Remove from the cluster'));
    await pass(66);
    expect(text()).toContain('was removed from the cluster.');
    opened().lab.cluster!.act({ type: 'crash', node: 6 });
    await pass(66);
    expect(text()).toMatch(/with F down.*F is down\./);
    await lab.act({ type: 'add', node: id });
    await pass(66);
    expect(text(), 'Undo for a node that is back').not.toContain('was removed from the cluster.');
  });

  it('a disk is wiped only after a warning about the consequences', async () => {
    const { pass, button, text } = await start();
    await pass(1500);
    const wipes = () =>
      opened().lab.calls.filter(({ argument }) => (argument as Action | null)?.type === 'wipe');
    document.querySelector('[data-node="3"]')!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
    await settle();
    await click(button('Wipe disk…'));
    expect(text()).toContain('it may vote twice in a term');
    expect(wipes()).toEqual([]);
    await click(button('Wipe disk'));
    expect(lastCall('act')).toEqual({ type: 'wipe', node: 3 });
  });

  it('1 to 9 show a node’s details, and Escape closes them', async () => {
    const { pass, press } = await start();
    await pass(1500);
    await press('2');
    expect(document.querySelector('aside[aria-label="Node B"]')?.textContent).toContain('last log index');
    await press('Escape');
    expect(document.querySelector('aside[aria-label="Node B"]')).toBeNull();
  });

  it('a refused action shows the lab’s error message', async () => {
    const { pass, lab, text } = await start();
    await pass(1500);
    lab.cluster!.act({ type: 'crashLeader' });
    await click(opened().button('Crash leader'));
    expect(text()).toContain('There is no leader to crash. Wait for an election.');
  });

  it('Space pauses the view while the cluster keeps running', async () => {
    const { pass, press, text, lab } = await start();
    await pass(1500);
    await press(' ');
    lab.cluster!.act({ type: 'crashLeader' });
    await pass(2000);
    expect(text()).toContain('leads term 1');
    expect(text()).toContain('view paused');
    await press(' ');
    expect(text()).toMatch(/leads term [2-9]/);
  });

  it('a paused view keeps its charts, and its menus reflect the cluster’s current state', async () => {
    const { pass, press, lab, button, text } = await start();
    await pass(1500);
    await press(' ');
    const terms = async (): Promise<string | undefined> => {
      await click(button('Options for Terms'));
      await click(button('Show data'));
      const told = document.querySelector('section[aria-label="Terms and commits"] tbody')?.textContent;
      await click(button('Options for Terms'));
      await click(button('Show chart'));
      return told;
    };
    const before = await terms();
    expect(before).toMatch(/^now((leader|follower), term 1){5}/);
    await lab.stopCluster();
    await pass(66);
    await lab.startCluster(DEFAULT_SETTINGS);
    lab.cluster!.act({ type: 'crash', node: 1 });
    await pass(2000);
    expect(await terms()).toBe(before);
    document
      .querySelector('[data-node="1"]')!
      .dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    await settle();
    expect(text()).toContain('Restartfrom disk');
  });
});

describe('measuring in the window', () => {
  const measured = async (trials: number): Promise<OpenWindow> => {
    const open = await start({ settings: { latency: { kind: 'fixed', ms: 15 } } });
    await open.pass(1500);
    await click(open.button('Measurement options'));
    await choose('Until', 'number of trials');
    await type(open.field('Trials'), String(trials));
    await click(open.button(/^Measure \d+ leader crash/));
    return open;
  };

  it('asks again for a comparison with the model that was cancelled', async () => {
    const { pass, text, lab } = await measured(30);
    const cancelled = new LabError('cancelled', 'The prediction was cancelled.');
    vi.spyOn(lab, 'agreement').mockRejectedValueOnce(cancelled);
    await pass(60_000);
    await showDetails();
    expect(text()).toMatch(/Compared with the model.*Downtime ?(agrees|differs)/);
    expect(text()).not.toContain(cancelled.message);
  });

  it('compares the result with the model when the measurement ends', async () => {
    const { pass, text, lab } = await measured(30);
    expect(lab.calls.some(({ name }) => name === 'agreement')).toBe(false);
    await pass(60_000);
    expect(lab.calls.filter(({ name }) => name === 'agreement')).toHaveLength(1);
    await showDetails();
    expect(text()).toMatch(
      /Compared with the model.*Downtime ?(agrees|differs).*Split votes ?(agree|differ)/,
    );
  });

  it('with a node down names and predicts for the participants, apart from healthy runs', async () => {
    const { lab, pass, press, text } = await start();
    await pass(1500);
    const asked = () => lab.calls.filter(({ name }) => name === 'predict').length;
    const before = asked();
    lab.cluster!.act({ type: 'crash', node: lab.cluster!.leader!.id });
    await pass(1500);
    const cost = () => document.querySelector('[aria-label="Faults of the live cluster"] p')!;
    expect(cost().textContent).toMatch(/[A-E] is down\./);
    expect(cost().getAttribute('title')).toMatch(/^4 of 5 take part.*3 of 5 are left to vote/);
    await eventually(() => {
      expect(asked()).toBeGreaterThan(before);
    });
    await lab.measure({ trials: 3, crash: 'kill', seed: 1 });
    await pass(150);
    // A trial's own crash takes one more away, but is not of the conditions.
    expect(lab.cluster!.snapshot().nodes.filter(({ process }) => process === 'crashed')).toHaveLength(2);
    await showDetails();
    expect(text()).toContain('3 of 5 left to vote');
    await pass(5000);
    await press('r');
    await pass(500);
    expect(cost()).toBeNull();
    expect(text()).toContain('Not measured');
  });

  it('at 100% loss explains why nothing can be measured, also on a key press', async () => {
    const { pass, press, text, lab } = await start({ settings: { loss: 1 } });
    await pass(1500);
    await press('m');
    expect(text()).toContain(
      'At 100% loss no message arrives, so no leader can be elected: set a lower loss.',
    );
    expect(lab.calls.some(({ name }) => name === 'measure')).toBe(false);
  });

  it('explains why a measurement cannot start', async () => {
    const { pass, press, text, lab } = await start();
    await pass(1500);
    await press('m');
    await pass(66);
    lab.failMeasure('No space left on device');
    await pass(66);
    expect(text()).toContain('The measurement stopped: No space left on device');
    expect(lab.calls.some(({ name }) => name === 'agreement')).toBe(false);
  });

  it('explains a failure that occurs before the next frame', async () => {
    const { pass, press, text, lab } = await start();
    await pass(1500);
    await press('m');
    lab.failMeasure('No space left on device');
    await pass(66);
    expect(text()).toContain('The measurement stopped: No space left on device');
  });

  it('shows what to do while there is no measurement', async () => {
    const { pass, button } = await start();
    await pass(1500);
    expect(document.querySelector('.primary')!.textContent).toMatch(/^Compare with/);
    expect(button(/^Export$/).getAttribute('aria-disabled')).toBe('false');
  });

  it('runs with its options, shows progress and the rate with its interval, and ends', async () => {
    const { pass, text } = await measured(6);
    expect(lastCall('measure')).toEqual({ kind: 'leader-crash', trials: 6, crash: 'kill', fast: true });
    await pass(1200);
    expect(text()).toMatch(/[1-5] of 6/);
    expect(text()).toContain('Measuring 150–300 ms');
    await pass(6000);
    expect(text()).toMatch(/[\d.]+% ?Measured.*\d of 6 leader crashes/);
    expect(text()).not.toContain('Measuring 150–300 ms');
    expect(text()).not.toContain('contaminated');
    await click(opened().button('Details'));
    expect(text()).toMatch(/contaminated ?0 of 6/);
  });

  it('can be stopped, and keeps the finished trials', async () => {
    const { pass, button, text, lab } = await measured(500);
    await pass(2000);
    await click(button('Stop'));
    await pass(100);
    expect(lab.runs[0]!.summary.trials).toBeGreaterThan(1);
    expect(text()).toContain(`of ${lab.runs[0]!.summary.trials} leader crashes`);
    expect(button(/^Measure ?M?$/)).toBeDefined();
  });

  it('blocks faults while it runs, and says why', async () => {
    const { pass, press, lab } = await measured(500);
    await pass(500);
    await press('p');
    expect(lab.calls.some((call) => call.name === 'act')).toBe(false);
    await click(opened().button('Partition'));
    expect(opened().button('Partition leader').getAttribute('aria-disabled')).toBe('true');
  });

  it('exports the trials with E and says how many rows it wrote', async () => {
    const saved: string[] = [];
    vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
      saved.push(this.pathname, this.download);
    });
    const { pass, press, text, lab } = await measured(3);
    await pass(4000);
    await press('e');
    expect(lastCall('exportRun')).toEqual({ runId: lab.runs[0]!.runId, kind: 'compact' });
    expect(saved).toEqual(['/files/compact.csv', 'compact.csv']);
    expect(text()).toContain('compact.csv saved to your downloads — 3 rows');
  });

  it('keeps the other range in the histogram, and lists both under Runs', async () => {
    const { pass, press, button, text } = await measured(3);
    await pass(4000);
    await type(opened().field('to'), '320');
    await press('m');
    await pass(4000);
    expect(document.querySelector('[aria-label="Downtime"] .key')!.textContent).toBe(
      '150–320 ms, measured150–300 ms, measured',
    );
    await click(button('Runs'));
    await settle();
    expect(document.querySelectorAll('tbody tr')).toHaveLength(2);
    await click(document.querySelector('tbody tr:last-child .name')!);
    expect(text()).toContain('3, 3 clean, 0 capped');
    expect(text()).toContain('150–300 ms');
  });

  it('lists a run that is under way with its progress, and with its result once it has ended', async () => {
    const { pass, button } = await measured(10);
    await pass(2000);
    await click(button('Runs'));
    await settle();
    const row = () => document.querySelector('tbody tr')?.textContent ?? '';
    expect(row()).toContain('running');
    expect(row()).toMatch(/\d of 10/);
    await pass(20_000);
    await settle();
    expect(row()).not.toContain('running');
    expect(row()).not.toMatch(/of 10/);
  });

  it('shows a chart’s data as a table', async () => {
    const { pass, button } = await measured(4);
    await pass(5000);
    await click(button('Options for Downtime'));
    await click(button('Show data'));
    const rows = [...document.querySelectorAll('section[aria-label="Downtime"] tbody tr')];
    const percents = rows.map((row) => parseFloat(row.children[1]!.textContent));
    expect(percents.reduce((sum, share) => sum + share, 0)).toBe(100);
  });
});

describe('the timeline view', () => {
  it('opens the slowest trial with T and the next with PageDown, zooms by key, and closes', async () => {
    const { pass, press, text } = await start();
    await pass(1500);
    await press('m');
    await pass(8000);
    await press('t');
    const dialog = document.querySelector('[role="dialog"]')!;
    const key = async (name: string) => {
      dialog.dispatchEvent(new KeyboardEvent('keydown', { key: name, bubbles: true, cancelable: true }));
      await settle();
    };
    const asked = () => lastCall('traceTrial') as { trial: number };
    const slowest = asked().trial;
    expect(text()).toContain('slowest first, 1 of');
    expect(text()).toContain('B leads term 2 after 180 ms');
    expect(dialog.querySelector('svg[role="img"]')?.textContent).toContain('detection 160 ms');
    const ticks = () => dialog.querySelectorAll('.tick').length;
    const before = ticks();
    for (let i = 0; i < 3; i++) await key('+');
    expect(ticks()).not.toBe(0);
    await key('0');
    expect(ticks()).toBe(before);
    await key('PageDown');
    expect(asked().trial).not.toBe(slowest);
    expect(text()).toContain('slowest first, 2 of');
    await click(opened().button('Close'));
    expect(document.querySelector('[role="dialog"]')).toBeNull();
  });

  it('offers only the traced trials of a fast run', async () => {
    const { pass, press, text, lab } = await start();
    lab.traced = [1, 3];
    await pass(1500);
    await press('m');
    await pass(8000);
    await press('t');
    expect(text()).toContain('slowest first, from the traced clusters, 1 of 2');
  });

  it('explains why a trial has no timeline', async () => {
    const { pass, press, text, lab } = await start();
    lab.traceTrial = () => Promise.reject(new Error('Of trial 3 no timeline was kept.'));
    await pass(1500);
    await press('m');
    await pass(8000);
    await press('t');
    expect(text()).toContain('Of trial 3 no timeline was kept.');
  });
});

describe('in the window', () => {
  it('? lists every key', async () => {
    const { pass, press, text } = await start();
    await pass(200);
    await press('?');
    expect(document.querySelector('[role="dialog"]')?.textContent).toContain('Keyboard shortcuts');
    expect(text()).toContain('Select a node');
    expect(text()).toContain('Next failed term');
  });

  it('⌘/Ctrl+K finds an action by name and runs it', async () => {
    const { pass, press } = await start();
    await pass(1500);
    await press('k', { ctrlKey: true });
    const search = document.querySelector<HTMLInputElement>('[role="dialog"] input')!;
    search.value = 'spread';
    search.dispatchEvent(new Event('input', { bubbles: true }));
    await settle();
    await click(opened().button('Spread timers'));
    expect(lastCall('act')).toEqual({ type: 'spreadTimers' });
  });

  it('a drawer shows all events', async () => {
    const { pass, press, button } = await start();
    await pass(1500);
    await press('k');
    await pass(1500);
    await click(button(/^\d\d:\d\d:\d\d/));
    const story = document.querySelector('aside[aria-label="Events"]')!;
    expect(story.querySelectorAll('li').length).toBeGreaterThan(3);
    expect(story.textContent).toContain('is crashed (SIGKILL)');
  });

  it('the chosen theme is remembered', async () => {
    const { button } = await start();
    const chooseTheme = async (theme: string) => {
      await click(button('Help'));
      await click(button(theme));
    };
    await chooseTheme('light');
    expect(document.documentElement.dataset['theme']).toBe('light');
    await chooseTheme('dark');
    expect(localStorage.getItem('raft-lab.theme')).toBe('dark');
    await chooseTheme('system');
    expect(document.documentElement.dataset['theme']).toBeUndefined();
  });

  it('every button, field and image has an accessible name', async () => {
    const { pass } = await start();
    await pass(1500);
    for (const element of document.querySelectorAll('button, [role="button"], [role="img"], [role="slider"]'))
      expect((element.getAttribute('aria-label') ?? element.textContent).trim(), element.outerHTML).not.toBe(
        '',
      );
    for (const input of document.querySelectorAll('input:not([hidden])'))
      expect(document.querySelector(`label[for="${input.id}"]`) ?? input.closest('label')).not.toBeNull();
  });
});
