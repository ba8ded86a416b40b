// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { lanesOf } from '../../../src/renderer/widgets/safety/eventLanes';
import type { ClientEvent } from '../../../src/shared/safety/clientEvent';
import { click, oneWindow, settle } from '../support';

const { start, opened } = oneWindow();

const page = readFileSync('docs/traces.md', 'utf8');
const [, example = ''] = /```jsonl\n(.*?)```/s.exec(page) ?? [];

async function choose(text: string, name = 'trace.jsonl', ...more: File[]): Promise<void> {
  const input = document.querySelector<HTMLInputElement>('input[aria-label="Trace"]')!;
  Object.defineProperty(input, 'files', { value: [new File([text], name), ...more], configurable: true });
  input.dispatchEvent(new Event('change'));
  // The file is read and checked piece by piece.
  await expect.poll(() => opened().text()).not.toContain('Checking…');
  await settle();
}

it('the safety view counts the live cluster’s checks and describes each property', async () => {
  const { pass, button, text } = await start();
  await pass(3000);
  await click(button(/^safety checks pass$/));
  expect(text()).toContain('Election Safetyholds1 electiona term has at most one leader');
  expect(text()).toContain('Linearizabilitynot checked');
});

it('a safety violation pauses the view at its event and names the property', async () => {
  const { lab, pass, button, text } = await start();
  await pass(3000);
  const atMs = lab.nowMs - 500;
  for (const candidate of ['B', 'C']) lab.safety.take({ type: 'voted', node: 'A', term: 9, candidate, atMs });
  await pass(33);
  await expect.poll(text).toContain('One Vote is violated: A voted for B and for C in term 9.');
  expect(text()).toContain('view paused');
  await click(button('1 violation'));
  expect(text()).toContain('One Voteviolated');
  expect(text()).toContain('A votes for C in term 9');
});

it('the safety view draws each node in its colour, even after others were removed', async () => {
  const { lab, pass, button } = await start();
  await pass(3000);
  const { leader } = lab.cluster!;
  lab.cluster!.act({ type: 'remove', node: leader?.id === 2 ? 1 : 2 });
  await pass(500);
  const atMs = lab.nowMs;
  for (const candidate of ['A', 'B']) lab.safety.take({ type: 'voted', node: 'E', term: 9, candidate, atMs });
  await pass(33);
  await click(button('1 violation'));
  const name = document.querySelector<SVGTextElement>('.names text')!;
  expect([name.textContent.trim(), name.style.fill]).toEqual(['E', 'var(--node-5)']);
});

it('the safety view checks a trace and shows the first violating event', async () => {
  const { button, text } = await start();
  await click(button(/^safety checks/));
  await choose(example);
  expect(text()).toContain('trace.jsonl: 12 events.');
  expect(text()).toContain('Leader Completenessviolated');
  const named = [...document.querySelectorAll<SVGTextElement>('.names text')];
  const colours = named.filter((name) => name.textContent.trim() === 'n3').map((name) => name.style.fill);
  expect(colours, 'in the trace, and in the violation').toEqual(['var(--node-3)', 'var(--node-3)']);
  const events = document.querySelector('.whole [role="slider"][aria-label="Events"]')!;
  expect(events.getAttribute('aria-valuetext')).toBe('trace.jsonl, line 12 · n3 becomes leader of term 2');
  events.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowLeft', bubbles: true }));
  await settle();
  expect(events.getAttribute('aria-valuetext')).toBe('trace.jsonl, line 11 · n2 votes for n3 in term 2');
  await click(button('The running cluster'));
  expect(text()).not.toContain('trace.jsonl');
});

it('the safety view draws a violation in a Jepsen history and warns of truncation', async () => {
  const { button, text } = await start();
  await click(button(/^safety checks/));
  await choose('0 :invoke :read nil\n0 :ok :read 7\n1 :inv', 'history.txt');
  expect(text()).toContain('Linearizabilityviolated');
  expect(text()).not.toContain('Election Safety');
  expect(text()).toContain('history.txt, line 3: the last line is truncated');
  expect(document.querySelector('tr.offending')!.textContent).toMatch(
    /get register → "7".*history.txt, lines 1–2/s,
  );
});

it('the safety view checks several files and locates a violation by file and line', async () => {
  const { button, text } = await start();
  await click(button(/^safety checks/));
  const leads = (node: string): string => `{"type":"becameLeader","node":"${node}","term":1}\n`;
  const others = [new File([leads('n2')], 'log'), new File(['{"type":"crashed","node":"n3"}\noops\n'], 'n3')];
  await choose(leads('n1'), 'log', ...others);
  expect(text()).toContain('log, log (2) and n3: 3 events.');
  expect(document.querySelectorAll('.column.marked')).toHaveLength(2);
  expect(document.querySelector('[role="alert"]')!.textContent).toMatch(/^n3, line 2: /);
});

it('the safety view replaces its result with what is wrong with an invalid trace', async () => {
  const { button, text } = await start();
  await click(button(/^safety checks/));
  await choose(example);
  expect(text()).toContain('Leader Completenessviolated');
  await choose('hello', 'notes.txt');
  expect(text()).not.toContain('violated');
  expect(document.querySelector('[role="alert"]')!.textContent).toMatch(
    /^notes.txt, line 1: this is not JSON/,
  );
});

it('overlapping operations get separate lanes, and those that do not fit are counted', () => {
  const called = (client: string): ClientEvent => ({
    type: 'called',
    client,
    operation: { type: 'get', key: 'x' },
  });
  const many = lanesOf(Array.from({ length: 10 }, (_, i) => called(`c${i}`)));
  expect(many).toMatchObject({ clientLanes: 8, hidden: 2 });
  const answered: ClientEvent = { type: 'answered', client: 'a', value: '1' };
  const inTurn = lanesOf([called('a'), answered, called('b')]);
  expect(inTurn.clientLanes).toBe(1);
  expect(inTurn.spans.map(({ label }) => label)).toEqual(['a get x → "1"', 'b get x']);
});
