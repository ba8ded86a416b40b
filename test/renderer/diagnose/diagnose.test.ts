// @module-tag slow
import { describe, expect, it, vi } from 'vitest';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { useDiagnosisStore } from '../../../src/renderer/state/diagnosis/diagnosisStore';
import type { WatchEntry } from '../../../src/shared/contract/watching';
import type { Diagnosis } from '../../../src/shared/diagnosis/diagnosis';
import { diagnosisOf, election, findingsOf, stalled } from '../../tools/diagnose/findings';
import { WATCH_START_MS } from '../fakeDiagnosis';
import { choose, click, oneWindow, settle, type, type OpenWindow } from '../support';
import { eventually } from '../../eventually';

const { start, opened } = oneWindow();

const CRASH = diagnosisOf(findingsOf([election('crash')]));
const STALLS = diagnosisOf(findingsOf([stalled(1200), stalled(3400)]));
const LONGER = diagnosisOf(findingsOf([stalled(1200), stalled(3400), stalled(5000)]));

const shows = (words: string) =>
  eventually(() => {
    expect(opened().text()).toContain(words);
  });

function drop(files: Readonly<Record<string, string>>): void {
  const items = Object.entries(files).map(([name, text]) => ({
    webkitGetAsEntry: () => null,
    getAsFile: () => new File([text], name),
  }));
  const event = new Event('drop', { bubbles: true, cancelable: true });
  document
    .querySelector('main')!
    .dispatchEvent(Object.assign(event, { dataTransfer: { types: ['Files'], items } }));
}

async function diagnosed(diagnosis: Diagnosis): Promise<OpenWindow> {
  const open = await start({ screen: 'diagnose' });
  open.lab.diagnosis.answer = () => diagnosis;
  drop({ 'all.log': 'text' });
  await shows('What to do');
  return open;
}

const rows = (): string[] =>
  [...document.querySelectorAll('tr.election')].map((row) =>
    [...row.children].map((cell) => cell.textContent.trim()).join(' | '),
  );

describe('the files to diagnose', () => {
  it('are requested on a screen that opens with the D key and has its own URL', async () => {
    const { press, text } = await start();
    await press('d');
    expect(text()).toContain('Drop the members’ logs');
    expect(text()).toContain('files go only to the lab on this machine');
    expect(location.hash).toBe('#/diagnose');
  });

  it('are all diagnosed again when one is dropped, pasted or removed', async () => {
    const { lab, button } = await start();
    const answer = vi.fn(() => CRASH);
    lab.diagnosis.answer = answer;
    const got = (files: object) =>
      eventually(() => {
        expect(answer).toHaveBeenLastCalledWith(files);
      });
    drop({ 'etcd.log': 'one', empty: '' });
    await got({ 'etcd.log': 'one', empty: '' });
    drop({ 'etcd.log': 'another' });
    await got({ 'etcd.log': 'one', empty: '', 'etcd (2).log': 'another' });
    await click(button('Remove etcd.log'));
    const clipboardData = { files: [], getData: () => 'größe' };
    window.dispatchEvent(Object.assign(new Event('paste'), { clipboardData }));
    await got({ empty: '', 'etcd (2).log': 'another', 'pasted-1': 'größe' });
  });

  it('are diagnosed again with the configuration and the number of nodes that the user enters', async () => {
    const { lab, button, text } = await diagnosed(STALLS);
    const config = document.querySelector<HTMLTextAreaElement>('.cluster textarea')!;
    config.value = '--election-timeout=5000';
    for (const event of ['input', 'blur']) config.dispatchEvent(new Event(event));
    await type(document.querySelector<HTMLInputElement>('.cluster input')!, '5');
    await eventually(() => {
      expect(lab.diagnosis.requests.at(-1)).toEqual({ files: ['all.log'], present: config.value, nodes: 5 });
    });
    await click(button('Remove all.log'));
    expect(text()).toContain('What you entered about the cluster is removed with its logs.');
    await useDiagnosisStore().paste('other logs');
    expect(lab.diagnosis.requests.at(-1)).toEqual({ files: ['pasted-1'] });
  });

  it('are not accepted while a dialog is open', async () => {
    const { press } = await start();
    await press('?');
    drop({ 'm1.log': 'text' });
    await settle();
    expect(useDiagnosisStore().files).toEqual([]);
  });

  it('show how many lines were read, or why they were not used', async () => {
    const otherFiles = [{ name: 'cat.png', usedAs: null, detail: 'It is binary.' }];
    await diagnosed({ ...CRASH, remedy: { ...CRASH.remedy, otherFiles } });
    drop({ 'cat.png': 'x' });
    await shows('Not used. It is binary.');
    await shows('98 of 100 lines read');
  });

  it('leave no earlier result after an error', async () => {
    const { lab, text, press } = await diagnosed(CRASH);
    lab.diagnosis.answer = () => Promise.reject(new Error('These logs are of two clusters.'));
    drop({ 'other.log': 'text' });
    await shows('two clusters');
    expect(text()).not.toContain('followed a crash');
    await press('e');
    expect(text()).toContain('Diagnose some logs first.');
  });

  it('ignore the result of a read that was cancelled or superseded', async () => {
    const { lab, button, text } = await start();
    const waiting: ((diagnosis: Diagnosis) => void)[] = [];
    lab.diagnosis.answer = () => new Promise((resolve) => waiting.push(resolve));
    const reached = (n: number) => expect.poll(() => waiting).toHaveLength(n);
    drop({ 'm1.log': 'text' });
    await reached(1);
    await click(button('Cancel'));
    waiting[0]!(STALLS);
    await settle();
    expect(text()).toContain('The diagnosis was cancelled.');
    await click(button('Retry'));
    await reached(2);
    drop({ 'm2.log': 'text' });
    await reached(3);
    expect(text()).not.toContain('cancelled');
    waiting[2]!(CRASH);
    waiting[1]!(STALLS);
    await shows('it followed a crash');
  });
});

describe('the diagnosed elections', () => {
  it('mark lower bounds in the list and the histogram, and omit unknown values', async () => {
    const { text } = await diagnosed(
      diagnosisOf(
        findingsOf([
          election('crash', { leaderless: { ms: 12, isLowerBound: true }, splitVotes: 1 }),
          election('partition', { leaderless: null }),
        ]),
      ),
    );
    expect(rows().slice(1)).toEqual([
      '3 | 2026-01-05 08:00:20.000 | m2 | at least 12 ms | 1 | crash',
      '4 | 2026-01-05 08:00:20.000 | m2 | n/a | 0 | partition',
    ]);
    expect(text()).toContain('longest ≥ 12 ms');
    expect(text()).toContain('1 election · 1 is a lower bound · 1 more of unknown length');
  });

  it('show no split-vote count for logs without terms', async () => {
    await diagnosed(
      diagnosisOf(findingsOf([], { elections: [election('crash', { term: null, splitVotes: null })] })),
    );
    expect(rows()[0]).toMatch(/n\/a \| crash$/);
  });

  it('list the possible causes if the cause is unknown, and show log lines as text', async () => {
    const evidence = [{ file: 'm2.log', line: 7, member: 'm2', atMs: null, text: '<img src=x> \u202elost' }];
    const unknown = election('unknown', {
      candidates: ['crash', 'partition'],
      wouldDecide: 'The log of m1.',
      evidence,
    });
    const { text } = await diagnosed(diagnosisOf(findingsOf([unknown])));
    expect(text()).toContain('Possible causes: crash or partition.');
    expect(text()).toContain('To narrow it down: The log of m1.');
    expect(text()).toContain('m2.log:7<img src=x> lost');
    expect(document.querySelector('img')).toBeNull();
  });

  it('are paginated, and can be filtered by cause', async () => {
    const many = Array.from({ length: 3000 }, (_, i) => election(i === 2000 ? 'transfer' : 'crash'));
    const { button, text } = await diagnosed(diagnosisOf(findingsOf(many)));
    expect(rows()).toHaveLength(25);
    await click(button('Last page'));
    expect(text()).toContain('3001–3001 of 3001');
    await choose('Cause', 'transfer (1)');
    expect(rows()).toEqual([expect.stringMatching(/^2003 .* transfer$/)]);
  });

  it('have a timeline with member names, which shows no state for a member without a log', async () => {
    const fact = { type: 'roleChanged', role: 'leader', term: 3, reason: 'electionWon' } as const;
    const timeline = {
      fromMs: -2000,
      toMs: 500,
      startsWith: { leader: 1, term: 2 },
      facts: [{ atMs: 0, node: 2, fact }],
      disturbances: [],
    };
    const members = ['m1', 'm2', 'm3'].map((name) => ({ name, hasLog: name !== 'm3' }));
    const { button, text } = await diagnosed(
      diagnosisOf(findingsOf([election('crash', { timeline })], { members })),
    );
    const texts = (selector: string) =>
      [...document.querySelectorAll(selector)].map((one) => one.textContent.trim());
    expect(texts('.plot .name')).toEqual(['m1', 'm2', 'm3']);
    expect(texts('.plot .span')).toEqual([
      'leader, term 2',
      'not in the logs',
      'term 2',
      'leader, term 3',
      'not in the logs',
    ]);
    await click(button('Open timeline'));
    await click(button('Next event'));
    expect(text()).toContain('0 ms: m2 gets a majority and becomes leader in term 3.');
    await click(button('Previous election'));
    expect(text()).toContain('Term 2, won by m2');
  });

  it('show a winner without a log as leader, and nothing of an old leader without one', async () => {
    const timeline = {
      fromMs: -2000,
      toMs: 1000,
      startsWith: { leader: 1, term: 2 },
      facts: [],
      disturbances: [],
    };
    const members = ['m1', 'm2'].map((name) => ({ name, hasLog: false }));
    await diagnosed(diagnosisOf(findingsOf([election('unknown', { timeline })], { members })));
    const spans = [...document.querySelectorAll('.plot .span')].map((span) => span.textContent.trim());
    expect(spans).toEqual(['not in the logs', 'not in the logs', 'leader, term 3']);
  });

  it('are saved as CSV with the E key', async () => {
    const { press, text, lab } = await diagnosed(STALLS);
    await press('e');
    expect(lab.exports.files[0]!.text).toMatch(/^term,time,leader/);
    expect(text()).toContain('elections.csv saved to your downloads — 3 rows');
  });
});

describe('the remedy', () => {
  it('opens in the Advisor with the same advice, which Undo reverts', async () => {
    const { button } = await diagnosed(STALLS);
    const before = useAdvisorStore().inputs;
    await click(button('Open in Advisor'));
    expect(location.hash).toBe('#/advisor');
    expect(useAdvisorStore().request).toMatchObject({
      system: 'etcd',
      pauseMs: STALLS.remedy.advice!.request.pauseMs,
      environment: { nodes: 3 },
    });
    await shows('Raise the timeouts');
    expect(useAdvisorStore().request.pauseMs).toBeGreaterThanOrEqual(3400);
    expect(opened().text()).not.toMatch(/Keep your settings|assumed, not measured/);
    await click(button('Undo'));
    expect(useAdvisorStore().inputs).toEqual(before);
  });

  /** Enters seven nodes, and returns a function that lets the lab answer with another diagnosis. */
  async function edited({ lab, field }: OpenWindow) {
    const { promise, resolve } = Promise.withResolvers();
    const begin = lab.startDiagnosis.bind(lab);
    vi.spyOn(lab, 'startDiagnosis').mockImplementation((request) => promise.then(() => begin(request)));
    lab.diagnosis.answer = () => LONGER;
    await type(field('Nodes'), '7');
    return resolve;
  }

  it('opens in the Advisor for the latest input, if the click follows typing', async () => {
    const open = await diagnosed(STALLS);
    const answer = await edited(open);
    await click(open.button('Open in Advisor'));
    expect(location.hash).toBe('#/diagnose');
    answer();
    await expect.poll(() => location.hash).toBe('#/advisor');
    expect(useAdvisorStore().request.pauseMs).toBe(LONGER.remedy.advice!.request.pauseMs);
  });

  it.each([
    ['Save file', (open) => click(open.button('Save file')), /3 stalls in each trial/],
    ['Export', (open) => click(open.button(/^Export/)), /^(.*\n){5}$/],
    ['the E key', (open) => open.press('e'), /^(.*\n){5}$/],
  ])('is saved for the latest input by %s, if that follows typing', async (_, save, content) => {
    const open = await diagnosed(STALLS);
    const answer = await edited(open);
    await save(open);
    expect(open.lab.exports.files).toEqual([]);
    answer();
    await expect.poll(() => open.lab.exports.files[0]?.text.replaceAll('\r', '')).toMatch(content);
  });

  it('is replayed as a sweep, whose result is cleared when the diagnosis changes', async () => {
    const { button, lab, pass, text } = await diagnosed(STALLS);
    await click(button('Real etcd'));
    await click(button('Run replay'));
    await shows('Real etcd members');
    expect(lab.sweeps.kept).toMatchObject([{ sweep: { name: 'replay', base: { system: 'etcd' } } }]);
    await pass(200);
    lab.diagnosis.answer = () => ({ ...STALLS, notes: ['Another.'] });
    drop({ 'm2.log': 'text' });
    await shows('Another.');
    expect(text()).not.toContain('Real etcd members');
  });
});

describe('a watch', () => {
  const entry = (
    type: WatchEntry['type'],
    seconds: number,
    term: number | null,
    ms: number | null,
  ): WatchEntry => ({
    type,
    atMs: WATCH_START_MS + 1000 * seconds,
    member: 'a:1',
    term,
    ms,
    text: `(${type})`,
  });

  async function fill(selector: string, value: string): Promise<void> {
    const field = document.querySelector<HTMLInputElement>(selector)!;
    field.value = value;
    field.dispatchEvent(new Event('input'));
    await settle();
  }

  async function watchForm(): Promise<OpenWindow> {
    const open = await start();
    await open.press('d');
    await click(open.button('Watch etcd'));
    return open;
  }

  it('contacts nothing until an endpoint is typed, and stores nothing of the form', async () => {
    const { lab, button } = await watchForm();
    await click(button('Start watching'));
    await shows('Enter the client URL');
    expect(lab.diagnosis.watchRequests).toEqual([]);
    await fill('[aria-label="Endpoints"]', '127.0.0.1:1\n127.0.0.1:2');
    await fill('[type="password"]', 's3cret');
    await click(button('Start watching'));
    await shows('Enter a user name for this password.');
    await fill('[aria-label="User"]', 'root');
    await click(button('Start watching'));
    expect(lab.diagnosis.watchRequests).toMatchObject([
      { endpoints: '127.0.0.1:1,127.0.0.1:2', login: { user: 'root', password: 's3cret' } },
    ]);
    await click(button('Stop watching'));
    expect(JSON.stringify([await lab.preferences(), localStorage, location.href])).not.toMatch(
      /s3cret|127\.0\.0\.1:2/,
    );
  });

  it('shows elections and pauses as they happen, and a summary at the end', async () => {
    const { lab, button, text } = await watchForm();
    lab.diagnosis.entries.push(entry('leads', 0, 2, null));
    await fill('[aria-label="Endpoints"]', '127.0.0.1:1');
    await click(button('Start watching'));
    await shows('0 elections and 0 pauses seen in 40 s');
    lab.diagnosis.entries.push(
      entry('elected', 9, 3, 1500),
      entry('pause', 7, null, 3000),
      entry('lost', 20, null, null),
    );
    await shows('1 election and 1 pause seen');
    expect(text().match(/\(\w+\)/g)).toEqual(['(UTC)', '(lost)', '(elected)', '(pause)', '(leads)']);
    expect(text()).toContain('No leader is visible.');
    expect(text()).toContain('longest 1.5 s');
    expect(text()).toContain('not client downtime');
    await click(button('Stop watching'));
    await shows('raft-lab advise --for etcd');
    expect(text()).toContain('The watch has ended.');
  });

  it('reports when it ends unexpectedly', async () => {
    const { lab, button, text } = await watchForm();
    await fill('[aria-label="Endpoints"]', '127.0.0.1:1');
    await click(button('Start watching'));
    await shows('Watching.');
    lab.diagnosis.watchProblem = 'The lab is not connected.';
    await shows('The watch was interrupted');
    expect(text()).not.toContain('Watching.');
  });
});
