// @module-tag slow
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { windowPreferencesSchema } from '../../../src/shared/contract/preferences';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { click, oneWindow, settle, type, type OpenWindow } from '../support';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { eventually } from '../../eventually';
import { useSmallSamples } from '../../tools/advisor/smallSamples';

const { start, lastCall } = oneWindow();
let open: OpenWindow;
beforeEach(async () => {
  useSmallSamples();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  open = await start({ screen: 'advisor', settings: FIRST_SETTINGS });
  await open.pass(500);
});
afterEach(() => {
  vi.useRealTimers();
});

const chooseEtcd = () => click(open.button('etcd'));

async function answered(): Promise<void> {
  await settle();
  vi.advanceTimersByTime(400);
  await settle();
}

async function enter(label: string, text: string): Promise<void> {
  await type(open.field(label), text);
  await answered();
}

async function paste(text: string): Promise<void> {
  const field = document.querySelector('textarea')!;
  field.value = text;
  field.dispatchEvent(new Event('input', { bubbles: true }));
  await answered();
}

async function load(label: string, text: string): Promise<void> {
  const input = open.field(label).parentElement!.querySelector('input[type="file"]')!;
  Object.defineProperty(input, 'files', { value: [new File([text], 'measured.txt')], configurable: true });
  input.dispatchEvent(new Event('change'));
  await eventually(() => {
    expect(open.text()).toContain('measured.txt');
  });
  await answered();
}

it('the advisor asks for the system first, and recommends keeping etcd’s defaults', async () => {
  expect(open.text()).toContain('Which system do you run?');
  expect(lastCall('advise')).toBeUndefined();
  await chooseEtcd();
  expect(open.text()).toMatch(
    /etcd: Keep the defaults.*Leader pause survived.*up to 800 ms.*all inputs assumed/,
  );
  expect(open.text()).not.toContain('Rollout');
});

it('the advisor lowers timeouts only if a goal is entered, even one that equals the default', async () => {
  await chooseEtcd();
  expect(open.field('Downtime goal').value).toBe('');
  await enter('Downtime goal', '500');
  expect(open.text()).toContain('You can lower the timeouts');
  await enter('Downtime goal', '');
  expect(open.text()).toContain('Keep the defaults');
});

it('the advisor raises timeouts for elections observed on that system, and a step can be copied', async () => {
  const writeText = vi.fn(() => Promise.resolve());
  vi.stubGlobal('navigator', { userAgent: navigator.userAgent, clipboard: { writeText } });
  await chooseEtcd();
  await enter('Elections observed', '12');
  expect(open.text()).toContain('Raise the timeouts');
  await click(open.button(/^Copy$/));
  expect(writeText).toHaveBeenCalledWith(expect.stringContaining('--election-timeout=3000'));
  useAdvisorStore().system = 'vault';
  await settle();
  expect(open.text()).toContain('Vault: Keep the defaults');
});

it('the advisor judges a pasted configuration, and gives no verdict on an unreadable one', async () => {
  await chooseEtcd();
  await paste('ETCD_HEARTBEAT_INTERVAL=250\nETCD_ELECTION_TIMEOUT=2500');
  expect(open.text()).toMatch(/Keep your settings.*Current ?election-timeout 2500 ms/);
  await paste('election-timeout: 200');
  expect(open.text()).toContain('etcd needs an election-timeout of at least 5 heartbeat-intervals');
  expect(open.text()).not.toContain('Keep');
});

it('the advisor loads disk delays from a file, stores them, and labels them measured until removed', async () => {
  await chooseEtcd();
  await load('Disk write', `${'2\n'.repeat(500)}2500\n`);
  expect(open.text()).toMatch(/Raise the timeouts.*measured disk/);
  const { inputs } = useAdvisorStore();
  expect(windowPreferencesSchema.parse({ advisor: (await open.lab.preferences()).advisor }).advisor).toEqual(
    inputs,
  );
  await enter('Disk write', '');
  await enter('Disk write, p99', '20');
  expect(open.text()).toMatch(/Keep the defaults.*entered disk/);
});

it('the advisor uses the slowest of fio jobs that differ, and offers the others', async () => {
  const job = (pid: number, us: number): string =>
    `wal: (groupid=0, jobs=1): err= 0: pid=${pid}\nsync percentiles (usec):\n | 50.00th=[${us}], 99.00th=[${2 * us}]\n`;
  await chooseEtcd();
  await load('Disk write', job(1, 400) + job(2, 29_000));
  expect(open.text()).toContain('Fix the slow disk');
  await click(open.button('Choose another'));
  await click(open.button(/^job 1 \(wal\): median 0.40 ms/));
  await answered();
  expect(open.text()).toMatch(/etcd: Keep the defaults.*measured disk/);
  expect(texts('.form p')).toEqual([expect.stringMatching(/^Disk measured.txt/)]);
  await enter('Disk write', '');
  expect(texts('.form p')).toEqual([]);
});

it('the advisor names the field that takes an episode of slow pings, and remembers the episode', async () => {
  const ping = (at: number): string =>
    `64 bytes from a: icmp_seq=${at} ttl=64 time=${at >= 200 && at < 203 ? 910 : 10} ms`;
  await chooseEtcd();
  await load('Latency, one way', Array.from({ length: 500 }, (_, at) => ping(at)).join('\n'));
  expect(open.text()).toMatch(/3 pings in a row.*900 ms as Stall to survive/);
  expect(windowPreferencesSchema.parse({ advisor: (await open.lab.preferences()).advisor }).advisor).toEqual(
    useAdvisorStore().inputs,
  );
  await enter('Stall to survive', '900');
  expect(open.text()).toContain('Raise the timeouts');
  expect(open.text()).not.toContain('pings in a row');
});

it('the advisor names the servers whose settings differ', async () => {
  await chooseEtcd();
  await paste('etcd --name a\netcd --name b\netcd --name c --election-timeout 10000');
  expect(open.text()).toMatch(
    /settings differ.*On a and b: election-timeout 1000 ms.*On c: election-timeout 10000 ms.*up to 800 ms/,
  );
  expect(open.text()).not.toContain('Diagnose your logs');
});

it('the advisor measures a setting on real etcd, in the environment of the advice', async () => {
  await chooseEtcd();
  const places = parsePlaces('us-east+us-east+london')!;
  useAdvisorStore().environment = { places };
  await paste('heartbeat-interval=250 election-timeout=2500');
  await click(open.button('Test'));
  await click(open.button('Measure on etcd'));
  expect(lastCall('startCluster')).toMatchObject({
    system: 'etcd',
    nodes: 5,
    heartbeatMs: 250,
    electionTimeoutMinMs: 2500,
    preVote: true,
    latency: { kind: 'lognormal', medianMs: 0.5 },
    places,
    clientLoadPerSecond: 0,
  });
  expect(lastCall('measure')).toMatchObject({ trials: 100 });
});

it('the advisor measures on etcd even before any frame has shown its members', async () => {
  await chooseEtcd();
  await open.lab.stopCluster();
  await open.pass(66);
  await click(open.button('Test'));
  await click(open.button('Measure on etcd'));
  expect(lastCall('measure')).toMatchObject({ trials: 100 });
});

it('the advisor tries a setting’s timeout range on the built-in nodes', async () => {
  await chooseEtcd();
  await click(open.button('Try it live'));
  expect(lastCall('retune')).toMatchObject({
    electionTimeoutMinMs: 900,
    electionTimeoutMaxMs: 1900,
    heartbeatMs: 100,
  });
  expect(open.text()).toContain(
    'etcd counts a 1000 ms timeout as 10–19 ticks of 100 ms. The first tick can come at once, so the built-in nodes use 900–1900 ms.',
  );
});

it('the advisor judges a timeout that is too long to try on Live', async () => {
  await chooseEtcd();
  await paste('election-timeout: 40000');
  expect(open.text()).toContain('Keep your settings');
  expect(open.button('Try it live').getAttribute('aria-disabled')).toBe('true');
});

const texts = (selector: string) =>
  [...document.querySelectorAll(selector)].map((element) => element.textContent.replace(/\s+/g, ' ').trim());
const isFolded = (element: Element) => element.closest('details:not([open])') !== null;

it('the advisor starts with three inputs, and the folded ones state their values', async () => {
  await chooseEtcd();
  const inputs = [...document.querySelectorAll('.form :is(input, select, textarea)')];
  expect(inputs.filter((input) => !isFolded(input)).map(({ id }) => texts(`label[for="${id}"]`)[0])).toEqual([
    'System',
    'Current configuration',
    'Elections observed',
  ]);
  await enter('Stall to survive', '1500');
  await enter('Disk write, p99', '40');
  await enter('Latency, one way', '1');
  await enter('Stall duration', 'exponential:40');
  expect(texts('.form summary span')).toEqual([
    'up to 1 spurious election per day',
    'survive a stall of 1500 ms',
    '5 nodes (assumed)',
    'round trip 2 ms, p99 2 ms (entered)',
    'loss 0% (assumed)',
    'writes 1 ms, p99 40 ms (entered)',
    'stalls 24 per day (assumed)',
    'stall length p99 184 ms (entered)',
  ]);
});

it('the advisor folds its assumptions and the notes on the system, but not a warning', async () => {
  await chooseEtcd();
  const paragraph = (words: string) =>
    [...document.querySelectorAll('p')].find((p) => p.textContent.includes(words))!;
  expect(isFolded(paragraph('does not show that the cluster is stable'))).toBe(false);
  expect(isFolded(paragraph('Logs are equal'))).toBe(true);
  expect(isFolded(paragraph('The range width is not configurable'))).toBe(true);
});

it('the advisor has one main action, which follows the verdict', async () => {
  const writeText = vi.fn(() => Promise.resolve());
  vi.stubGlobal('navigator', { userAgent: navigator.userAgent, clipboard: { writeText } });
  await chooseEtcd();
  expect(texts('.advisor .primary')).toEqual(['Try it live']);
  await enter('Elections observed', '12');
  expect(texts('.advisor .primary')).toEqual(['Copy the new settings']);
  await click(open.button('Copy the new settings'));
  expect(writeText.mock.calls).toEqual([
    ['--heartbeat-interval=300 --election-timeout=3000 --pre-vote=true'],
  ]);
  await enter('Downtime goal', '2000');
  expect(texts('.advisor .primary')).toEqual(['Diagnose your logs']);
  await click(open.button('Diagnose your logs'));
  expect(location.hash).toBe('#/diagnose');
});

it('the advisor copies only the first step of a rollout, and nothing for earlier inputs', async () => {
  const writeText = vi.fn(() => Promise.resolve());
  vi.stubGlobal('navigator', { userAgent: navigator.userAgent, clipboard: { writeText } });
  await chooseEtcd();
  await enter('Stall to survive', '15000');
  await click(open.button(/^Copy step 1 of \d/));
  expect(writeText.mock.calls).toEqual([[texts('[aria-label="Verdict"] pre')[0]]]);
  await type(open.field('Stall to survive'), '100');
  await click(open.button(/^Copied step 1/));
  expect(writeText).toHaveBeenCalledTimes(1);
});

it('the advisor takes the cluster size from a configuration, and keeps one that is typed later', async () => {
  const members = '--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380';
  await chooseEtcd();
  await paste(members);
  expect(lastCall('advise')).toMatchObject({ environment: { nodes: 3 } });
  await enter('Nodes', '7');
  await paste(`${members} --election-timeout=2000`);
  expect(lastCall('advise')).toMatchObject({ environment: { nodes: 7 } });
});

it('the advisor takes the cluster size from an inventory', async () => {
  await chooseEtcd();
  await paste('etcd:\n  hosts:\n    e[1:3]:\n  vars: {etcd_election_timeout: 2000}');
  expect(lastCall('advise')).toMatchObject({ environment: { nodes: 3 } });
});

it('the advisor draws no trade-off for a system without timeout settings', async () => {
  await click(open.button('NATS'));
  expect(open.text()).toMatch(/NATS[^:]*: Keep/);
  expect(open.text()).not.toMatch(/Trade-off|Simulating|stopped/);
});
