// @module-tag slow
import { describe, expect, it } from 'vitest';
import { useDraftStore } from '../../../src/renderer/state/experiments/draftStore';
import { shownLinks } from '../../../src/renderer/widgets/ui/linkEdits';
import { loadInWords } from '../../../src/shared/cluster/load';
import { distributionLabel } from '../../../src/shared/delays/distribution';
import type { Experiment } from '../../../src/shared/experiment/experiment';
import { SETTING_IDS, SETTINGS } from '../../../src/shared/settings/settings';
import { cellExperiments } from '../../../src/shared/sweep/grid';
import type { Sweep } from '../../../src/shared/sweep/sweep';
import { choose, click, oneWindow, selectOf, settle, type } from '../support';

const { start, opened, lastCall } = oneWindow();

/** A value for each text field that is not its default. A field without one fails the test. */
const TYPED: Record<string, string> = {
  'Time cap': '40000',
  Outage: '700',
  Observation: '900',
  'Heartbeat offset': '0.25',
  'Candidate timeout': '200-500',
  'Per-node timeouts': '1:130-140',
  'Unequal logs': '2:1',
  'Trials per cell': '7',
  'Precision ±': '2',
  'Min trials': '50',
  'Max trials': '900',
  Nodes: '7',
  'Minimum election timeout': '120',
  'Maximum election timeout': '410',
  'Timeout range width': '170',
  Heartbeat: '20',
  'Latency, one way': '4',
  Latency: '4',
  Jitter: '±1',
  Loss: '3',
  'Durable write': '2',
  'Timer noise': '0.5',
  'Client load': '30',
  Clients: '0',
  'Value size': '128',
  Reads: '20',
  'Key skew': '0.5',
  Seed: '77',
  'Base network latency': '0.2',
  'Loss bursts': '1000:20',
  'Timer tick': '2',
  'Timer phase': 'own',
  'Clock drift': '100',
};

/** How a cell holds the fields that are not a setting by the same name. */
const READERS: Record<string, (cell: Experiment, stop) => unknown> = {
  Engine: ({ engine }) => (engine === 'simulation' ? 'virtual time' : 'real processes'),
  'Stopping rule': (_, stop) => ('trials' in stop ? 'fixed trial count' : 'target precision'),
  Metric: (_, stop) => stop.downtime ?? 'split',
  'Precision ±': (_, stop) => stop.halfWidthMs ?? `${100 * stop.halfWidth}%`,
  'Min trials': (_, stop) => stop.minTrials,
  'Max trials': ({ trials }) => trials,
  Type: ({ kind }) => kind,
  'Trials per cell': ({ trials }) => trials,
  Seed: ({ seed }) => seed,
  System: ({ system }) => system ?? 'own',
  Fast: ({ fast }) => (fast ? 'on' : 'off'),
  'Flush to disk': ({ flush }) => (flush ? 'on' : 'off'),
  'Latency, one way': ({ cluster }) => distributionLabel(shownLinks(cluster).latency),
  Jitter: ({ cluster }) => `±${shownLinks(cluster).jitterMs}`,
};

const CONTROLS = 'input[type="text"], select, [role="switch"], .segments';
const SECTIONS = ['Trial', 'Stopping rule', 'Base settings'];
/** The choices that decide which other fields there are. */
const FRAME = ['Engine', 'Stopping rule'];

function controls() {
  const all = SECTIONS.flatMap((name) => [
    ...document.querySelector(`section[aria-label="${name}"]`)!.querySelectorAll<HTMLInputElement>(CONTROLS),
  ]);
  const labelOf = (control: Element) =>
    control.getAttribute('aria-label') ??
    document.querySelector(`label[for="${control.id}"]`)!.textContent.trim();
  return all
    .map((control) => ({ control, label: labelOf(control) }))
    .filter(({ label }) => label !== 'Follow the cluster on Live');
}

function shownValue(control: HTMLInputElement): string {
  if (control.matches('.segments')) return control.querySelector('[data-state="on"]')!.textContent.trim();
  if (control.matches('[role="switch"]'))
    return control.getAttribute('aria-checked') === 'true' ? 'on' : 'off';
  return control.value + (control.nextElementSibling?.textContent === '%' ? '%' : '');
}

const shownValues = () =>
  Object.fromEntries(controls().map(({ control, label }) => [label, shownValue(control)]));

/** Lists the fields whose shown value a cell does not have. */
function differences(shown: Record<string, string>, cell: Experiment, { stop }: Sweep): string[] {
  return Object.entries(shown).flatMap(([label, text]) => {
    const setting = SETTING_IDS.map((id) => SETTINGS[id]).find((one) => one.label === label);
    const [wanted, actual] = setting
      ? [setting.read(setting.apply(text, cell)), setting.read(cell)]
      : [text, String(READERS[label]?.(cell, stop))];
    return wanted === actual ? [] : `${label} shows ${text}, but "${cell.name}" runs with ${actual}`;
  });
}

async function startedSweep(): Promise<Sweep> {
  const { button, lab } = opened();
  expect(useDraftStore().unready).toBeNull();
  lab.calls.length = 0;
  await click(button(/^(Start|Queue) sweep/));
  return lastCall('startSweep') as Sweep;
}

/** Opens the form while another sweep runs, so that the form stays on screen when its sweep is queued. */
async function openForm(engine: string): Promise<void> {
  const { button, pass } = await start({ screen: 'experiments' });
  await pass(1500);
  await click(button('How wide must the range be?'));
  await pass(33);
  await click(button('All experiments'));
  await click(button(engine));
}

/** Changes every field on screen, starts the sweep, and lists where a cell differs from the form. */
async function faultsAfterFilling(): Promise<string[]> {
  const form = useDraftStore();
  const faults: string[] = [];
  for (const { control, label } of controls()) {
    const before = form.draft;
    if (control.matches('input')) {
      expect(TYPED).toHaveProperty([label]);
      await type(control, TYPED[label]!);
      expect([label, control.getAttribute('aria-invalid')]).toEqual([label, 'false']);
      if (control.value !== TYPED[label]) faults.push(`${label} shows ${control.value}`);
    } else if (control.matches('.segments') && !FRAME.includes(label)) await click(control.lastElementChild);
    else if (control.matches('[role="switch"]') && label !== 'Fast') await click(control);
    // Some settings rule out others, which the form says.
    if (form.reading.sweep === null) form.draft = before;
    await settle();
  }
  const shown = shownValues();
  const sweep = await startedSweep();
  return [...faults, ...cellExperiments(sweep).flatMap((cell) => differences(shown, cell!, sweep))];
}

/** Fills in the form once for each option of a list. */
async function faultsByOption(list: string): Promise<Record<string, string[]>> {
  const form = useDraftStore();
  const first = form.draft;
  const faults: Record<string, string[]> = {};
  const options = [...selectOf(list).options].map(({ text }) => text.trim());
  expect(options.length).toBeGreaterThan(2);
  for (const option of options) {
    form.draft = first;
    await settle();
    await choose(list, option);
    const found = await faultsAfterFilling();
    if (found.length > 0) faults[option] = found;
  }
  return faults;
}

describe('every cell has the value that each field of the sweep form shows', () => {
  describe.each(['virtual time', 'real processes'])('in %s', (engine) => {
    it.each(['Parameter 1', 'Type'])('with each choice of %s', async (list) => {
      await openForm(engine);
      expect(await faultsByOption(list)).toEqual({});
    });
  });

  it('with each choice of what must be precise', async () => {
    await openForm('virtual time');
    await click(opened().button('target precision'));
    expect(await faultsByOption('Metric')).toEqual({});
  });
});

describe('the heartbeat of a sweep over ranges', () => {
  it.each([
    { typed: null, shown: '50%', heartbeatsMs: [500, 1000] },
    { typed: '100', shown: '100', heartbeatsMs: [100, 100] },
    { typed: '75', shown: '75', heartbeatsMs: [75, 75] },
    { typed: '12.5 %', shown: '12.5%', heartbeatsMs: [125, 250] },
  ])('runs as $shown', async ({ typed, shown, heartbeatsMs }) => {
    await openForm('virtual time');
    const { field } = opened();
    await choose('Parameter 1', 'Election timeout');
    await type(field('Values of Election timeout'), '1000-1500, 2000-3000');
    if (typed !== null) await type(field('Heartbeat'), typed);
    expect(field('Heartbeat').value).toBe(shown);
    const cells = cellExperiments(await startedSweep());
    expect(cells.map((cell) => cell?.cluster.heartbeatMs)).toEqual(heartbeatsMs);
  });
});

it.each([
  { entered: 'Client load', varied: 'Clients', loads: ['none', '8 clients'] },
  { entered: 'Clients', varied: 'Client load', loads: ['none', '8/s'] },
])('a sweep over $varied does not keep the hidden $entered', async ({ entered, varied, loads }) => {
  await openForm('real processes');
  const { field } = opened();
  await type(field(entered), '5');
  await choose('Parameter 1', varied);
  await type(field(`Values of ${varied}`), '0, 8');
  const cells = cellExperiments(await startedSweep());
  expect(cells.map((cell) => loadInWords(cell!.cluster))).toEqual(loads);
});

describe('a new sweep on real nodes', () => {
  it('is fast, and draws another seed at each start', async () => {
    await openForm('real processes');
    const [first, second] = [await startedSweep(), await startedSweep()];
    expect(first.base).toMatchObject({ fast: true, flush: false });
    expect(second.base.seed).not.toBe(first.base.seed);
  });

  it('draws a seed after a stored sweep is loaded to be run again', async () => {
    await openForm('real processes');
    const first = await startedSweep();
    useDraftStore().write(first);
    expect((await startedSweep()).base.seed).not.toBe(first.base.seed);
  });

  it('is fast again after a type of trial that cannot be', async () => {
    await openForm('real processes');
    await choose('Type', 'Cold start');
    expect((await startedSweep()).base.fast).toBeUndefined();
    await choose('Type', 'Leader crash');
    expect((await startedSweep()).base.fast).toBe(true);
  });
});
