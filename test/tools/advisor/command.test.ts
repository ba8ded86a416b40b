// @module-tag slow
import { describe, expect, it } from 'vitest';
import { systemIdSchema } from '../../../src/shared/systems';
import { raftLab } from '../../main/cli/raftLab';
import { useSmallSamples } from './smallSamples';

const CALM = 'advise --goal-p99 500 --round-trip 2 --stalls-per-day 24 --stall exponential:5 --persist 0';

describe('advise', () => {
  it('recommends a range and a heartbeat, with one figure for each goal', async () => {
    const { code, out } = await raftLab(CALM);
    expect(code).toBe(0);
    expect(out).toMatch(/Recommended {2}[\d.]+–[\d.]+ ms, heartbeat [\d.]+ ms/);
    expect(out).toMatch(/Downtime p99 +\d+ ms +✓ met {2}limit 500 ms · 95% CI/);
    expect(out).not.toMatch(/Split votes.*limit/);
    expect(out).toMatch(/Spurious elections .* ✓ met/);
    expect(out).toMatch(/Predicted {2}from 20.000 simulated crashes/);
    expect(out).toMatch(/Leader pause survived +up to \d+ ms/);
  });

  it.each([
    ['--election-timeout 1000-2000', '500 ms (assumed)', '1000–2000 ms (current)'],
    ['--election-timeout 1000-2000 --heartbeat 500', '500 ms', '1000–2000 ms (current)'],
    ['--heartbeat 50', '50 ms', '150–300 ms (current)'],
  ])('marks the timing that nobody entered: %s', async (flags, heartbeat, row) => {
    useSmallSamples();
    const { out } = await raftLab(`advise --nodes 3 ${flags}`);
    expect(/Recommended .*, heartbeat (.*)/.exec(out)?.[1]).toBe(heartbeat);
    expect(out).toContain(row);
    expect(/Current heartbeat interval: \d+ ms \(assumed/.test(out)).toBe(heartbeat.includes('assumed'));
  });

  it('does not call a heartbeat assumed that the advice chose', async () => {
    useSmallSamples();
    const { out } = await raftLab('advise --nodes 3 --loss 5% --transport udp');
    expect(out).toMatch(/Recommended .*, heartbeat [1-6]\d ms\n/);
    expect(out).toContain('Current heartbeat interval: 75 ms (assumed)');
  });

  it('recommends a minimum with which healthy leaders last on a bad day', async () => {
    const { out } = await raftLab('advise --nodes 3 --latency 40 --pre-vote --check-quorum');
    expect(out).toMatch(/keeps a stable leader even on a bad day/);
    expect(out).not.toContain('deposes healthy leaders');
  });

  it('takes the write rate of an implementation whose replies wait for slow writes', async () => {
    useSmallSamples();
    const slow = 'advise --nodes 3 --persist lognormal:12:0.8 --pre-vote --check-quorum';
    expect((await raftLab(slow)).out).toMatch(
      /even if heartbeats wait for writes[^]+10 syncs per second \(assumed\)/,
    );
    expect((await raftLab(`${slow} --write-rate 0`)).out).toMatch(
      /Recommended {2}150–[^]+0 syncs per second \(entered\)/,
    );
  });

  it.each(['--goal-p99 3000', '--stall 8000'])(
    'promises RabbitMQ no other downtime after a crash, which it notices at once: %s',
    async (flags) => {
      useSmallSamples();
      const { out } = await raftLab(`advise --for rabbitmq --nodes 3 ${flags}`);
      expect(out).toMatch(/the p99 downtime after a hang or partition is .* instead of/);
      expect(out).toMatch(/Downtime p99 .* after a hang or partition/);
      expect(out).not.toMatch(/after a crash|The leader crashes/);
    },
  );

  it('reports a slow disk even without a system', async () => {
    useSmallSamples();
    expect((await raftLab('advise --nodes 3 --persist 200')).out).toMatch(
      /disk is slow: its syncs take 200 ms/,
    );
  });

  it.each([
    ['5 --latency 15', '150–500'],
    ['3 --latency 15', '150–450'],
  ])('recommends the same range as predict without a goal: --nodes %s', async (flags, range) => {
    for (const command of ['advise', 'predict --trials 100 --seed 7']) {
      const { code, out } = await raftLab(`${command} --nodes ${flags}`);
      expect([code, /Recommended {2}(\S+)/.exec(out)?.[1]]).toEqual([0, range]);
    }
  });

  it('agrees with predict in every figure for the same inputs', async () => {
    const inputs =
      '--nodes 4 --latency 40 --loss 1% --transport udp --persist 5 --election-timeout 300-400 --json';
    const advice = JSON.parse((await raftLab(`advise --pre-vote ${inputs}`)).out);
    const { recommendation } = JSON.parse((await raftLab(`predict --pre-vote ${inputs}`)).out);
    const { minMs, maxMs, heartbeatMs, outlook } = recommendation.recommended;
    expect(minMs).toBe(300);
    expect(advice).toMatchObject({
      timing: { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs },
      predicted: outlook,
      current: recommendation.current,
    });
  });

  it('states the cost of a strict split-vote limit first, and exits with 1 as it is missed', async () => {
    const { code, out } = await raftLab('advise --nodes 3 --latency 15 --max-split 2%');
    expect(code).toBe(1);
    expect(out).toMatch(
      /^\s*Staying safely below 2% split votes takes 150–\d{4} ms.*Recommended {2}150–450 ms/s,
    );
  });

  it('starts with the verdict for a system, and does not take the default goal for the user’s', async () => {
    const { code, out } = await raftLab('advise --for etcd');
    expect(code).toBe(0);
    expect(out).toMatch(/^\s*etcd: Keep the defaults\./);
    expect(out).not.toMatch(/--election-timeout|Rollout/);
    expect((await raftLab('advise --for etcd --goal-p99 500')).out).toMatch(
      /^\s*etcd: You can lower.*Rollout.*--election-timeout=300 /s,
    );
  });

  it('leads with the values to set, and gives the text to paste before the reasons', async () => {
    const { out } = await raftLab('advise --for etcd --nodes 3 --elections-per-day 12');
    expect(out).toMatch(
      /^\s*etcd: Raise the timeouts to election-timeout 3000 ms, heartbeat-interval 300 ms\./,
    );
    expect(out).toMatch(/--election-timeout=3000.*Reasons.*12 per day observed/s);
  });

  it('calls only the model’s rate the model’s, if an observation bounds it', async () => {
    const { out } = await raftLab(
      'advise --for etcd --nodes 3 --persist 3+0.01%:2000 --elections-per-day 4 --observed-for 10d',
    );
    const bound = 'the 95% upper bound of the 4 per day observed over 10 days';
    expect(out).toContain(`with the defaults: up to 5.4 per day, ${bound}.`);
    expect(out).toContain(`during the rollout: up to 5.4 per day, ${bound}.`);
    expect(out).toMatch(/Spurious elections +up to 5.4 per day .*upper bound/);
    expect(out).toMatch(/The model predicts more elections \(\d\d per day\)/);
    expect(out).not.toContain('according to the model');
  });

  it('exits with 1 and gives no rollout where the system cannot meet the goals', async () => {
    useSmallSamples();
    const { code, out } = await raftLab('advise --for consul --goal-p99 500');
    expect(code).toBe(1);
    expect(out).toMatch(/^\s*Consul: No setting meets the goals/);
    expect(out).not.toMatch(/Recommended|Rollout/);
  });

  it('has the system’s setting in every JSON key, with the source of each input', async () => {
    useSmallSamples();
    const { out } = await raftLab(
      'advise --for etcd --elections-per-day 12 --observed-for 7d --write-rate 50 --persist empirical:1/2/3 --json',
    );
    const timing = { electionTimeoutMinMs: 2700, heartbeatMs: 300 };
    const step = {
      text: expect.stringContaining('--election-timeout=3000') as string,
      spuriousPerHour: expect.any(Number) as number,
    };
    expect(JSON.parse(out)).toMatchObject({
      verdict: 'raise',
      statedGoals: [],
      timing,
      evidence: { sources: { persist: 'measured', writeRate: 'entered', stalls: 'assumed' } },
      systems: {
        etcd: {
          timing,
          present: { predicted: { survivesPauseMs: 800 } },
          change: { steps: expect.arrayContaining([step]) as unknown },
        },
      },
    });
  });

  it('lists its inputs and all systems with --json, and exits with 1 if no setting meets the goals', async () => {
    useSmallSamples();
    const { code, out } = await raftLab(
      'advise --check-quorum --nodes 3 --goal-p99 50ms --round-trip 100 --max-split 0.1% --stall exponential:5 --persist 0 --json',
    );
    expect(code).toBe(1);
    const advice = JSON.parse(out) as Record<string, unknown>;
    expect(advice).toMatchObject({
      feasible: false,
      goal: { p99DowntimeMs: 50 },
      environment: { preVote: false, checkQuorum: true },
    });
    expect(Object.keys(advice['systems'] as object)).toHaveLength(systemIdSchema.options.length);
    expect((advice['why'] as string[])[0]).toMatch(/^No setting meets all goals here/);
  });

  it.each([
    ['--goal-p99 soon', /--goal-p99 must be a number of milliseconds from 5 to 120000.*; got "soon"/],
    ['--for zookeeper', /--for must be etcd, k3s, consul, .* or rabbitmq; got "zookeeper"/],
    ['--round-trip 2 --latency 1', /use only one/],
    ['--loss 0.9', /do not compensate for more than 50% loss/],
    ['--for etcd --loss 0.9', /--loss must be at most 50%/],
    ['--for etcd --nodes 2', /--nodes must be at least 3/],
    ['--for etcd --load 50', /--load does not apply with --for\. .*--write-rate N/],
    ['--for etcd --down 1', /--down does not apply with --for\. .*predict --system etcd --down/],
    ['--for rabbitmq --check-quorum', /CheckQuorum is always off/],
    ['--goal-p99 900 --node-timeout A=100-200', /--goal-p99 does not apply with --node-timeout/],
    ['--max-split 1% --trials 0', /--max-split does not apply with --trials 0/],
    ['--for etcd --election-timeout 100-200', /do not apply with --for.*--present.*predict --system etcd/],
    ['--for nats --heartbeat 20', /has no timeout settings.*leave out --for/],
    ['--for consul --no-pre-vote', /advise --for consul --present 'raft_prevote_disabled = true'/],
    ['--for kafka --no-pre-vote', /PreVote is always on.*predict --no-pre-vote/],
    ['--for etcd --no-check-quorum', /CheckQuorum is always on.*predict --no-check-quorum/],
    ['--observed-for 1h', /--observed-for needs --for.*--stall MS/],
    ['--election-timeout 300-200', /--election-timeout must be/],
    ['--present election-timeout=100', /--present needs --for.*--election-timeout and --heartbeat/],
    ['--elections-per-day 3', /--elections-per-day needs --for.*--stall MS and --stalls-per-day/],
    ['--for etcd --observed-for 1h', /--observed-for needs --elections-per-day/],
    ['--for etcd --present election-timeout=100', /^etcd needs an election-timeout of at least 5 heartbeat/],
    ['--max-split 0', /--max-split must be a probability from 0.000001 to 1.*; got "0"/],
  ])('refuses %s', async (flags, sentence) => {
    const { code, err } = await raftLab(`advise ${flags}`);
    expect(code).toBe(2);
    expect(err).toMatch(sentence);
  });
});

describe('advise --places', () => {
  it('says which site should lead: commits within New York, a downtime that is a little longer', async () => {
    const { out } = await raftLab(
      'advise --places new-york+new-york+london@80 --round-trip 0.5 --goal-p99 3000 --persist 1',
    );
    const [, rows = ''] = out.split('Leader placement');
    const row = (site: string): number[] =>
      Array.from(new RegExp(`${site} \\([A-C, ]+\\)(.*)`).exec(rows)?.[1]?.matchAll(/[\d.]+/g) ?? [], Number);
    const [commitMs = 0, p50Ms = 0] = row('new-york');
    const [acrossMs = 0, quickerMs = 0] = row('london');
    expect(rows.indexOf('new-york')).toBeLessThan(rows.indexOf('london'));
    expect(commitMs).toBeLessThan(4);
    expect(acrossMs).toBeGreaterThan(80);
    expect(p50Ms).toBeGreaterThan(quickerMs);
  });

  it('refuses more sites than nodes', async () => {
    const { code, err } = await raftLab('advise --nodes 3 --places a+b+c+d@1');
    expect(code).toBe(2);
    expect(err).toContain('more sites than nodes');
  });
});
