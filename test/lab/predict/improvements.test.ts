// @module-tag slow
import { expect, it } from 'vitest';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { cancel, cancellable, newCancelFlag } from '../../../src/lab/predict/cancellation';
import { improvementsFor, whatHelps } from '../../../src/lab/predict/choice/improvements';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeCluster } from '../../../src/shared/predict/description';
import { withChange } from '../../../src/shared/predict/improvement';
import { clusterIn, raftLab } from '../../main/cli/raftLab';

const questionOf = (flags, persist?) =>
  clusterQuestion(
    describeCluster({ ...clusterIn(flags), ...(persist && { persist: parseDistribution(persist) }) }),
  );
const jsonOf = async (line) => JSON.parse((await raftLab(`${line} --json`)).out);

it.each([
  ['--nodes 3 --latency 0.3', 'lognormal:5:0.7', ['pre-vote', 'voter'], ['disk']],
  ['--nodes 3 --latency 0.3 --pre-vote', 'lognormal:5:0.7', [], ['network']],
  ['--nodes 3 --latency 1 --no-blocking-writes', 'lognormal:12:0.8', ['pre-vote', 'voter'], ['disk']],
  [
    '--nodes 3 --latency 1 --blocking-writes',
    'lognormal:12:0.8',
    ['no-blocking-writes', 'pre-vote'],
    ['disk'],
  ],
  ['--nodes 3 --latency 15', undefined, ['voter'], ['network']],
  ['--nodes 4 --latency 15', undefined, ['voter'], ['network']],
  ['--nodes 5 --latency 15', undefined, [], ['network']],
  ['--nodes 5 --latency 15', '12', ['disk'], ['network']],
  ['--nodes 3 --latency 0.3 --heartbeat 400', undefined, ['pre-vote', 'voter'], []],
])(
  '%s with writes of %s is offered %j, and its votes are split by %j',
  (flags, persist, kinds, splitCauses) => {
    const helps = whatHelps(questionOf(flags, persist));
    expect({ ...helps, improvements: helps.improvements.map(({ change }) => change.kind) }).toEqual({
      improvements: kinds,
      splitCauses,
    });
  },
);

it.each([
  ['--nodes 3', [{ kind: 'pre-vote' }, { kind: 'voter', nodes: 5, added: 2 }]],
  [
    '--nodes 4',
    [
      { kind: 'pre-vote', checkQuorum: true },
      { kind: 'voter', nodes: 5, added: 1 },
    ],
  ],
  ['--nodes 4 --check-quorum', [{ kind: 'pre-vote' }, { kind: 'voter', nodes: 5, added: 1 }]],
  ['--nodes 3 --latency 15 --pre-vote', [{ kind: 'voter', nodes: 5, added: 2, checkQuorum: true }]],
  ['--nodes 3 --latency 15 --lease-reads', [{ kind: 'voter', nodes: 5, added: 2, checkQuorum: true }]],
  ['--nodes 4 --latency 15 --pre-vote', [{ kind: 'voter', nodes: 5, added: 1 }]],
])('an offer for %s brings CheckQuorum only where it would add a stuck failure', (flags, changes) => {
  const question = flags.includes('--latency')
    ? questionOf(flags)
    : questionOf(`${flags} --latency 0.3 --no-blocking-writes`, 'lognormal:5:0.7');
  expect(whatHelps(question).improvements.map(({ change }) => change)).toEqual(changes);
});

it('PreVote with CheckQuorum is offered at the range and with the figures of the pair', async () => {
  const cluster = 'predict --nodes 4 --latency 0.3 --persist lognormal:5:0.7 --no-blocking-writes';
  const [offer] = (await jsonOf(cluster)).improvements;
  const pair = (await jsonOf(`${cluster} --pre-vote --check-quorum`)).recommendation.recommended;
  const alone = (await jsonOf(`${cluster} --pre-vote`)).recommendation.recommended;
  expect(pair).toMatchObject(offer.recommended);
  expect(pair.minMs).toBeGreaterThan(alone.minMs);
  expect(offer.text).toMatch(
    /^Turn on PreVote and CheckQuorum at 200–400 ms, heartbeat 50 ms to cut .*\. Without CheckQuorum, a partial partition could then stop all commits\.$/,
  );
});

it.each([
  [0.03, 100, []],
  [0.3, 100, ['voter']],
])(
  'at the same p99, a split-vote rate that is %f higher in %i crashes is offered %j',
  (splitVotes, crashes, kinds) => {
    const question = questionOf('--nodes 4 --latency 15');
    const size = { elections: crashes, seed: 1 };
    const { recommended } = recommendRange(question);
    const [offer] = improvementsFor(question, recommended, size);
    const outlook = {
      ...offer!.recommended.outlook,
      splitVotes: offer!.recommended.outlook.splitVotes + splitVotes,
    };
    expect(
      improvementsFor(question, { ...recommended, outlook }, size).map(({ change }) => change.kind),
    ).toEqual(kinds);
  },
);

it('a cancelled question stops simulating', () => {
  const question = questionOf('--nodes 4 --latency 14');
  recommendRange(question);
  const flag = newCancelFlag();
  cancel(flag);
  expect(() => cancellable(flag, () => whatHelps(question))).toThrow('cancelled');
});

it('predict offers the figures that it gives for the changed cluster', async () => {
  const { improvements } = await jsonOf('predict --nodes 4 --latency 15');
  const { recommendation } = await jsonOf('predict --nodes 5 --latency 15');
  expect(improvements).toEqual([
    {
      change: { kind: 'voter', nodes: 5, added: 1 },
      recommended: recommendation.recommended,
      text: expect.stringMatching(
        /^Use 5 nodes to cut split votes from 13\.\d% to 1\.\d% and p99 downtime from 79\d ms to 4\d\d ms, for one more server\.$/,
      ),
    },
  ]);
});

it('at most two changes are named, and a new node’s site and a higher split-vote rate are part of the cost', async () => {
  expect(
    (await jsonOf('predict --nodes 4 --latency 1 --persist lognormal:12:0.8')).improvements,
  ).toHaveLength(2);
  expect((await raftLab('predict --places a+a+b+b@10 --latency 0.3 --pre-vote')).out).toContain(
    'one more server in a.',
  );
  expect(
    (
      await raftLab(
        'advise --nodes 3 --latency 0.5 --persist 600 --no-blocking-writes --pre-vote --check-quorum',
      )
    ).out,
  ).toMatch(
    /Use disks with 1 ms writes at 150–300 ms to cut p99 downtime from 4\d{3} ms to 2\d\d ms, for new hardware and 0\.\d+% split votes\./,
  );
});

it('advise appends the changes to its JSON, and offers none that misses a goal which the range alone meets', async () => {
  const advice = await jsonOf('advise --nodes 4 --latency 15');
  expect(Object.keys(advice).at(-1)).toBe('improvements');
  expect(advice.improvements.map(({ change }) => change)).toEqual([{ kind: 'voter', nodes: 5, added: 1 }]);
  const limited = await jsonOf('advise --nodes 4 --latency 15 --max-heartbeats 40');
  expect(advice.improvements[0].recommended.outlook.heartbeatsPerSecond).toBeGreaterThan(40);
  expect(limited.improvements.map(({ recommended }) => recommended.outlook.heartbeatsPerSecond)).toEqual([
    40,
  ]);
});

it.each(['--system etcd', '--trials 0', '--node-timeout A=150-200'])(
  'predict %s has no range, and so no changes',
  async (flags) => {
    expect((await jsonOf(`predict --nodes 4 --latency 15 ${flags}`)).improvements).toEqual([]);
  },
);

it('the JSON names the site of an added node, and the offer’s figures are those of that placement', async () => {
  const [offer] = (await jsonOf('predict --places us-east+us-east+london+frankfurt')).improvements;
  expect(offer.change).toEqual({ kind: 'voter', nodes: 5, added: 1, sites: ['london'], site: 'london' });
  const { minMs, maxMs, heartbeatMs, outlook } = offer.recommended;
  const { recommendation } = await jsonOf(
    `predict --places us-east+us-east+london+frankfurt+london --election-timeout ${minMs}-${maxMs} --heartbeat ${heartbeatMs}`,
  );
  expect(recommendation.current.outlook.splitVotes).toBe(outlook.splitVotes);
});

it('offers the change that meets a downtime goal which no range does, and names a goal that a range meets', () => {
  const { cluster } = questionOf('--nodes 3 --latency 1 --no-blocking-writes --transport udp', '8');
  const askedFor = (p99DowntimeMs) => clusterQuestion(cluster, { ...USUAL_GOALS, p99DowntimeMs });
  const { recommended, reachableGoalMs } = recommendRange(askedFor(300));
  expect(recommended.feasible).toBe(false);
  expect(recommendRange(askedFor(reachableGoalMs)).recommended.feasible).toBe(true);
  const [{ change, recommended: after }] = whatHelps(askedFor(300)).improvements;
  expect(after.feasible).toBe(true);
  const changed = { ...askedFor(300), cluster: withChange(cluster, change) };
  expect(recommendRange(changed).recommended.feasible).toBe(true);
});

it('calls a range enough without a trait only if it meets the downtime goal', () => {
  const { cluster } = questionOf('--nodes 5 --latency 15 --loss 1%');
  const enoughFor = (p99DowntimeMs) =>
    recommendRange(clusterQuestion(cluster, { ...USUAL_GOALS, p99DowntimeMs })).withoutTraits;
  expect([enoughFor(1000)?.traits, enoughFor(200)]).toEqual([['transport'], null]);
});
