// @module-tag slow
import { describe, expect, it } from 'vitest';
import { advise } from '../../../src/tools/advisor/cli/command';
import { predict } from '../../../src/tools/advisor/cli/predict';
import { raftLab } from '../../main/cli/raftLab';
import { useSmallSamples } from './smallSamples';

const printed = async (line: string) => (await raftLab(line)).out;
const jsonOf = async (line: string) => JSON.parse(await printed(`${line} --json`));

describe('predict and advise', () => {
  it('take the same flags, except those that name a system', () => {
    const shared = ({ flags }) =>
      Object.keys(flags).filter(
        (key) => !['system', 'for', 'present', 'electionsPerDay', 'observedFor'].includes(key),
      );
    expect(shared(advise).sort()).toEqual(shared(predict).sort());
  });

  it.each([
    '--nodes 3',
    '--nodes 7 --down 1 --round-trip 20 --load 50 --timer-noise 2',
    '--places a+a+b+b+c@30 --latency lognormal:1:0.5 --persist lognormal:12:0.8',
  ])('begin with the same answer: %s', async (flags) => {
    useSmallSamples();
    const [answer] = (await printed(`advise ${flags}`)).split('This range is for your own implementation');
    expect(answer).toMatch(/Recommended[^]*On a bad day/);
    expect((await printed(`predict ${flags}`)).slice(0, 600)).toBe(answer!.slice(0, 600));
  });

  it('print the same with a goal, and keep their exit codes if it is missed', async () => {
    useSmallSamples();
    const [advice, prediction] = [
      await raftLab('advise --nodes 3 --goal-p99 20'),
      await raftLab('predict --nodes 3 --goal-p99 20'),
    ];
    expect([advice.code, prediction.code, prediction.out]).toEqual([1, 0, advice.out]);
  });

  it.each(['etcd', 'consul'])('assume the same for %s', async (system) => {
    const { predicted } = await jsonOf(`advise --for ${system} --nodes 3`);
    const { simulated, spurious } = await jsonOf(`predict --system ${system} --trials 4000`);
    expect(predicted).toMatchObject({
      splitVotes: simulated.splitVoteRate.value,
      p99DowntimeMs: simulated.downtimeMs.p99,
      spurious: { perDay: spurious.perDay },
    });
  });
});

it('advise --json says that the advice for other systems leaves out a node that is down', async () => {
  useSmallSamples();
  expect((await raftLab('advise --nodes 5 --down 1 --json')).err).toContain('"systems" does not take --down');
});

it('a load below the assumed write rate changes no spurious elections, and a higher one adds some', async () => {
  const perDay = async (load: number) =>
    (await jsonOf(`predict --nodes 3 --check-quorum --persist lognormal:12:0.8 --trials 0 --load ${load}`))
      .spurious.perDay;
  expect(await perDay(2)).toBe(await perDay(0));
  expect(await perDay(13)).toBeGreaterThan(await perDay(0));
});

describe('a downtime goal', () => {
  const LAN =
    'predict --nodes 3 --latency 0.6 --persist lognormal:3:0.6 --no-blocking-writes --pre-vote --check-quorum --write-rate 500';

  it('shows the figure that decided, and first says which pause a lowered minimum survives', async () => {
    const out = await printed(`${LAN} --election-timeout 800-1050 --heartbeat 400 --goal-p99 1000`);
    expect(out).toMatch(
      /\n600–950 ms, heartbeat 300 ms: [^.]*still survives a pause of 300 ms instead of 400 ms/,
    );
    expect(out).toMatch(/The current timeouts miss the goal at 500 writes per second: .* 10\d\d ms/);
    expect(out).toMatch(/Downtime p99 +93\d ms +✓ met .* at 500 writes per second/);
  });

  it('replaces a fragile range that meets it', async () => {
    const out = await printed(`${LAN} --election-timeout 800-950 --heartbeat 80 --goal-p99 1000`);
    expect(out).toMatch(/Recommended {2}600–950 ms[^]*800–950 ms meets the goal, but is fragile/);
  });

  it('takes no range that only a lucky sample keeps from being fragile', async () => {
    const out = await printed(
      'predict --nodes 3 --latency 0.3 --pre-vote --election-timeout 800-1000 --heartbeat 75 --load 2 --goal-p99 700',
    );
    expect(out).toMatch(
      /500–660 ms has 0\.[1-6]\d?% split votes[^]*500–660 ms is narrowed for the downtime goal, but is not fragile/,
    );
  });

  it('takes a fragile range only if nothing else meets it, and says so first', async () => {
    expect(await printed('predict --nodes 3 --goal-p99 200')).toMatch(
      /^\s*Only a fragile range meets your downtime goal/,
    );
  });
});

describe('a stopgap leads with the input to fix', () => {
  it.each([
    ['--stall 8000', /^\s*Fix the stalls first\.\nNearest {2}\d{5}–.*as a stopgap/],
    ['--latency 2000', /^\s*Fix the network first\./],
    ['--persist 2000 --no-blocking-writes', /^\s*Fix the disk first\./],
    ['--persist lognormal:10:1.29', /^\s*Fix the disk first, or state .*--no-blocking-writes/],
  ])('%s', async (flags, headline) => {
    useSmallSamples();
    expect(await printed(`predict --nodes 3 ${flags}`)).toMatch(headline);
  });

  it.each(['--stall 2000', '--election-timeout 1500-3000 --stall 8000'])('but %s is none', async (flags) => {
    useSmallSamples();
    expect(await printed(`predict --nodes 3 ${flags}`)).toMatch(/^\s*Recommended/);
  });
});

it('rows that differ only in the heartbeat show it', async () => {
  useSmallSamples();
  expect(
    await printed(
      'predict --election-timeout 600-1200 --heartbeat 400 --transport udp --latency 1 --loss 0.05%',
    ),
  ).toMatch(/600–1200 ms \(current\) +400 ms .*\n +600–1200 ms \(new\) +300 ms/);
});
