import { parse } from 'csv-parse/sync';
import { expect, it, vi } from 'vitest';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { useExportStore } from '../../../src/renderer/state/subject/exportStore';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { useViewStore } from '../../../src/renderer/state/view/viewStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { NO_FAULTS, testedByPrediction } from '../../../src/shared/pools/setup';
import { describeCluster } from '../../../src/shared/predict/description';
import { requireWellFormed } from '../../markup';
import { storedRun } from '../subject/storedRun';
import { oneWindow, settle } from '../support';

const { start } = oneWindow();
const plain = (text) =>
  text
    .replaceAll(/<[^>]+>/g, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim();

async function live(options = {}) {
  const open = await start({ settings: FIRST_SETTINGS, ...options });
  await open.pass(1500);
  return open;
}

async function savedIn({ lab }) {
  await vi.waitUntil(async () => (await settle(), lab.exports.files.at(-1)?.text), { timeout: 60_000 });
  return lab.exports.files.at(-1).text;
}

const firstPageOf = (page) => page.slice(page.indexOf('</header>'), page.indexOf('<section>'));

it('E saves a prediction as a short table whose rows are marked as predicted', async () => {
  const open = await live();
  await open.press('e');
  const rows = parse(await savedIn(open), { columns: true });
  expect(rows).toMatchObject([
    { label: '150-300 ms', source: 'predicted', current: 'true', recommended: 'false', nodes: '5' },
    { source: 'predicted', current: 'false', recommended: 'true' },
  ]);
  expect(Number(rows[0].predicted_downtime_p99_ms)).toBeGreaterThan(300);
  expect(Object.keys(rows[0]).length).toBeLessThanOrEqual(36);
});

it('a predicted row beside a measured one has no measured figure', async () => {
  const open = await live({ runs: [storedRun(300, 58, 1000)] });
  useExportStore().ofLive.table.save();
  expect(parse(await savedIn(open), { columns: true })).toMatchObject([
    { source: 'measured', trials: '1000', engine: 'processes' },
    { source: 'predicted', trials: '', split_vote_rate: '', downtime_p99_ms: '', engine: 'prediction' },
  ]);
});

it('the design note has the verdict of the screen, for the settings at the click', async () => {
  const open = await live();
  const verdict = document.querySelector('.comparison .headline').textContent;
  useExportStore().ofLive.note.save();
  void useTuningStore().commit({ ...FIRST_SETTINGS, nodes: 3, electionTimeoutMaxMs: 900 });
  const page = await savedIn(open);
  requireWellFormed(page);
  expect(page).not.toMatch(/<script|(?:src|href)=|NaN|undefined|Not calculated|3 nodes|150–900/);
  const first = firstPageOf(page);
  expect(first.match(/class="facts"|class="lead"|<table|<figure/g)).toHaveLength(4);
  expect(plain(first)).toMatch(/Cluster 5 nodes .* Goals no limit on downtime .* current predicted/);
  expect(plain(first)).toContain(verdict);
  expect(plain(page)).toMatch(
    /How wide should .* How fast can .* Are PreVote .* leader-deaf stuck .* Glossary/,
  );
});

it.each([
  ['its assumed inputs', {}, [], /Inputs .*assumed .*disk/],
  ['a site that holds the majority', { places: parsePlaces('us-east+london') }, [], /us-east[^.]* majority/],
  [
    'a run that is worse than predicted',
    {},
    [storedRun(300, 300, 1000)],
    /150–300 ms: Real nodes split more votes/,
  ],
  ['a run that is too short', {}, [storedRun(300, 1, 30, null)], /A verdict on 150–300 ms needs 100 trials/],
])('the first page of the design note names %s', async (_, settings, runs, words) => {
  const open = await live({ settings: { ...FIRST_SETTINGS, ...settings }, runs });
  useExportStore().ofLive.note.save();
  expect(plain(firstPageOf(await savedIn(open)))).toMatch(words);
});

it('a predicted row of another system has the write time that its prediction assumes', () => {
  const { experiment } = testedByPrediction({ settings: FIRST_SETTINGS, system: 'etcd', own: NO_FAULTS });
  expect(experiment.environment.persist).toEqual(
    describeCluster({ ...FIRST_SETTINGS, system: 'etcd' }).persist,
  );
});

it('the design note says why a view is missing', async () => {
  const nodeTimeouts = [{ node: 1, range: { minMs: 150, maxMs: 200 } }];
  const open = await live({ settings: { ...FIRST_SETTINGS, nodeTimeouts } });
  useExportStore().ofLive.note.save();
  expect(plain(await savedIn(open))).toContain('Not calculated. Ranges per node have no tuning curve.');
});

it('the design note calls unmeasured ranges per node unstable, as the screen does', async () => {
  const nodeTimeouts = [1, 2].map((node) => ({ node, range: { minMs: 20, maxMs: 40 } }));
  const open = await live({ settings: { ...FIRST_SETTINGS, heartbeatMs: 10, nodeTimeouts } });
  const verdict = document.querySelector('.comparison .headline').textContent;
  expect(verdict).toBe('Unstable ranges per node');
  useExportStore().ofLive.note.save();
  expect(plain(firstPageOf(await savedIn(open)))).toContain(verdict);
});

it('the design note has the doubt of the screen, and no best row', async () => {
  const busy = (run) => ({ ...run, summary: { ...run.summary, clean: 500 } });
  const open = await live({ runs: [storedRun(300, 58, 1000), storedRun(500, 12, 1000, 455)].map(busy) });
  expect(document.querySelector('.comparison .primary').textContent).not.toMatch(/^Use/);
  useExportStore().ofLive.note.save();
  const first = firstPageOf(await savedIn(open));
  expect(plain(first)).toMatch(/150–500 ms is best, but in doubt\. .* 500 of 1\s?000 trials/);
  expect(plain(first.slice(first.indexOf('<table')))).not.toMatch(/best|recommended/);
});

it('the Advisor saves a note on the configuration just pasted, without its other lines', async () => {
  const open = await live();
  useViewStore().screen = 'advisor';
  const advisor = useAdvisorStore();
  advisor.system = 'etcd';
  await settle();
  advisor.configure(
    'etcd',
    'ETCD_ELECTION_TIMEOUT=200\nETCD_HEARTBEAT_INTERVAL=40\nETCD_ROOT_PASSWORD=correct-horse\n',
  );
  await open.press('e');
  const page = await savedIn(open);
  requireWellFormed(page);
  expect(plain(firstPageOf(page))).toMatch(/Current setting election-timeout 200 ms.* Raise the timeouts/);
  expect(firstPageOf(page).match(/<table|<figure/g)).toHaveLength(2);
  expect(page).not.toContain('correct-horse');
});
