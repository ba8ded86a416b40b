import { expect, it } from 'vitest';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { wilson } from '../../../src/shared/basics/proportion';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { NO_SPREAD } from '../../../src/shared/results/spread';
import { eventually } from '../../eventually';
import { summaryOf } from '../fakeLab';
import { click, oneWindow, type } from '../support';

const { start, lastCall } = oneWindow();
const card = () =>
  document.querySelector('[aria-label="Split-vote rate"]')!.textContent.replaceAll(/\s+/g, ' ');

async function live(settings = {}, runs = []) {
  const open = await start({ settings: { ...FIRST_SETTINGS, ...settings }, runs });
  await open.pass(1500);
  return open;
}

function storedRun(electionTimeoutMaxMs, splits, trials) {
  const cluster = { ...FIRST_SETTINGS, electionTimeoutMaxMs };
  return {
    runId: `run-${electionTimeoutMaxMs}`,
    name: 'stored',
    startedAt: '2026-11-20T08:00:00.000Z',
    experiment: experimentSchema.parse({ cluster, trials, fast: true }),
    summary: { ...summaryOf([]), trials, clean: trials, splitVoteRate: wilson(splits, trials) },
    ...{ tags: [], note: '', pinned: false, imported: null, damage: null },
    ...{ spread: NO_SPREAD, rates: [], trials: [] },
  };
}

it('leads with the predicted rate, misses 1%, and applies and measures the narrowest range with one key', async () => {
  const { press, pass, lab } = await live();
  expect(card()).toMatch(
    /^Split votes at 150–300 ms ?Predicted ?≈?5[.\d]*% ?95% CI [\d.]+–[\d.]+%.*Downtime \d+ ms median/,
  );
  expect(card()).toMatch(/Missed in simulation.*Use 150–950 ms and measure/);
  await press('u');
  await pass(100);
  expect(lab.cluster!.settings.electionTimeoutMaxMs).toBe(950);
  expect(lastCall('measure')).toMatchObject({ fast: true, target: { rate: 0.01, splits: 0, trials: 0 } });
});

it('does not call the target unreachable when nothing was simulated', async () => {
  const { lab, field, pass } = await live();
  lab.simulate = false;
  await type(field('Target'), '0.5');
  await pass(500);
  expect(card()).toContain('No range is suggested, because the simulation has finished no election in time.');
  expect(card()).not.toContain('No range is predicted');
});

it('follows the target', async () => {
  const { field, pass } = await live();
  await type(field('Target'), '10');
  await pass(500);
  expect(card()).toMatch(/Met in simulation.*Use 150–400 ms and measure/);
});

it.each([
  [1, 1000, /Measured ?0\.10%.*Met ?Confirmed on real nodes.*Export the trials/],
  [1, 100, /Measured ?1\.0%.*Not yet decided.*Measure until decided/],
  [30, 1000, /Measured ?3\.0%.*Missed ?Narrowest range with a margin: 150–1150 ms/],
])('judges %i split votes in %i trials by their interval', async (splits, trials, expected) => {
  await live({ electionTimeoutMaxMs: 950 }, [storedRun(950, splits, trials)]);
  expect(card()).toMatch(expected);
  expect(card()).toMatch(/Settings alone: 0\.2\d%/);
});

it('counts earlier trials when it measures until the target is decided', async () => {
  const { button } = await live({ electionTimeoutMaxMs: 500 }, [storedRun(500, 1, 100)]);
  await click(button('Measure this range until decided'));
  expect(lastCall('measure')).toMatchObject({ target: { splits: 1, trials: 100 } });
  expect(lastCall('retune')).toBeUndefined();
});

it.each([1, 2])(
  'says that a cluster of %i cannot survive a crash, and suggests no measurement',
  async (nodes) => {
    const { text, button } = await live({ nodes });
    expect(card()).toMatch(/cannot survive a crash.*at least 3 nodes\.$/);
    expect(text()).not.toMatch(/press M/i);
    expect(button('Measure the curve').getAttribute('aria-disabled')).toBe('true');
  },
);

it('says so too once a crash has used up the majority’s margin', async () => {
  const { press, pass } = await live({ nodes: 3 });
  await press('k');
  await pass(1000);
  expect(card()).toContain('cannot survive a crash: only 2 of 3 nodes take part. Restart nodes');
});

it('names the missing nodes as the remedy where only a costly range meets the target', async () => {
  const { press, pass } = await live();
  await press('k');
  await pass(1000);
  await eventually(() => {
    expect(card()).toContain(
      'more downtime than the split votes cost: restart or reconnect the missing nodes.',
    );
  });
});

it.each(['Advisor', 'Diagnose', 'Runs'])('%s has no toolbar of the live cluster', async (screen) => {
  const { button } = await live();
  await click(button(screen));
  const top = document.querySelector('header.top')!.textContent;
  expect(top).toContain(screen);
  expect(top).not.toMatch(/Crash leader|Faults|Measure|leads/);
});
