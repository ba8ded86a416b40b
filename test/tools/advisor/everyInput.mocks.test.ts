// @module-tag slow
import { describe, expect, it, vi } from 'vitest';
import { SYSTEMS, systemIdSchema, type SystemId } from '../../../src/shared/systems';
import { typedName } from '../../../src/terminal/commandLine/words';
import { candidatesFor, DEFAULT_SHAPE } from '../../../src/tools/advisor/candidates';
import { advise } from '../../../src/tools/advisor/cli/command';
import { raftLab } from '../../main/cli/raftLab';
import { useSmallSamples } from './smallSamples';

// Smaller samples show as well whether a figure changes, and the tables on sites are tested in sites.test.ts.
vi.mock('../../../src/tools/advisor/leaders', () => ({ leadersAdvice: () => [] }));
vi.mock('../../../src/shared/predict/prediction', async (original) => ({
  ...(await original()),
  PREDICTED_ELECTIONS: 500,
}));

/** The words that set an input, and the other flags without which it cannot matter. */
type Case = readonly [words: string, beside?: string];

const NOT_INPUTS = ['for', 'json'];
/** Stands for a configuration that differs from the system's defaults. */
const CONFIGURATION = 'CONFIGURATION';

const INPUTS: Readonly<Record<string, readonly Case[]>> = {
  present: [[`--present ${CONFIGURATION}`]],
  electionsPerDay: [['--elections-per-day 50']],
  observedFor: [['--observed-for 10m', '--elections-per-day 50']],
  goalP99: [['--goal-p99 5']],
  maxSpuriousPerDay: [['--max-spurious-per-day 100000', '--stall 60000']],
  maxSplit: [['--max-split 0.0001%', '--persist 100']],
  maxHeartbeats: [['--max-heartbeats 0.1']],
  nodes: [['--nodes 4']],
  electionTimeout: [['--election-timeout 400-800']],
  heartbeat: [['--heartbeat 20']],
  places: [['--places x+y+z@70']],
  roundTrip: [['--round-trip 40']],
  roundTripP99: [
    ['--round-trip-p99 20'],
    ['--round-trip-p99 2', '--round-trip 4'],
    ['--round-trip-p99 40', '--round-trip 0'],
  ],
  latency: [['--latency 20'], ['--latency uniform:10:30']],
  jitter: [['--jitter 5', '--latency 10']],
  persist: [['--persist 20']],
  writeRate: [['--write-rate 100', '--persist 2+0.001%:60000']],
  loss: [['--loss 5%']],
  stallsPerDay: [['--stalls-per-day 1000', '--stall exponential:5000']],
  stall: [['--stall 60000'], ['--stall 60000', '--stalls-per-day 0']],
  preVote: [['--no-pre-vote']],
  checkQuorum: [['--no-check-quorum']],
  transport: [['--transport tcp', '--loss 5%']],
  blockingWrites: [['--blocking-writes', '--persist 20']],
  seed: [['--seed 5']],
};

/** The cases that differ without --for, where the switches are off and the leader needs no replies. */
const OF_BUILT_IN: typeof INPUTS = {
  preVote: [['--pre-vote']],
  checkQuorum: [['--check-quorum', '--loss 5%']],
  writeRate: [['--write-rate 100', '--persist 2+0.001%:60000 --blocking-writes']],
};

/** Valid values of the flags that only the built-in nodes take, where 1 is none. */
const OTHER_VALUES = { candidateTimeout: '100-200', nodeTimeout: 'A=100-200' };

interface Answer {
  readonly isRefused: boolean;
  /** The results, without anything that merely repeats an input. */
  readonly figures: string;
  readonly admissions: readonly string[];
}

const answers = new Map<string, Answer>();

async function answerTo(system: SystemId | null, flags: string): Promise<Answer> {
  const line = `advise ${system === null ? '' : `--for ${system} --json`} ${flags}`
    .trim()
    .replaceAll(/ +/g, ' ');
  const known = answers.get(line);
  if (known !== undefined) return known;
  const words = line.split(' ').map((word) => (word === CONFIGURATION ? configurationOf(system) : word));
  const { code, out, err } = await raftLab('', ...words);
  const answer = {
    isRefused: code === 2 && /--[a-z]|has no/.test(err) && !err.includes('Unknown'),
    figures: code === 2 ? '' : system === null ? figuresInText(out) : figuresInJson(out, system),
    admissions: `${out}\n${err}`.match(/^.*has no effect.*$/gm) ?? [],
  };
  answers.set(line, answer);
  return answer;
}

function configurationOf(system: SystemId | null): string {
  const described = SYSTEMS[system ?? 'etcd'];
  return candidatesFor(described, described.installed, DEFAULT_SHAPE).at(-1)!.text;
}

/** Without `--for`, the JSON also advises on every system, which takes far longer than the text. */
function figuresInText(out: string): string {
  return out
    .match(/^(Recommended|Nearest) .*|^ +\d.* ms \((default|current|new|for the limit)\) .*/gm)!
    .join();
}

function figuresInJson(out: string, system: SystemId): string {
  const { verdict, feasible, timing, predicted, verified, systems } = JSON.parse(out);
  return JSON.stringify([verdict, feasible, timing, predicted, verified, systems[system].present.predicted]);
}

/** Whether an input can only confirm the system's model: a switch that is off anyway, or a system without options. */
function onlyConfirms(system: SystemId | null, key: string): boolean {
  if (system === null) return false;
  const { installed, needs } = SYSTEMS[system];
  return key === 'preVote' || key === 'checkQuorum'
    ? !installed.timing[key]
    : key === 'present' && needs === null;
}

describe('the inputs of advise', () => {
  it('are in the table, or else refused with --for', async () => {
    const others = Object.entries(advise.flags).filter(
      ([key]) => !(key in INPUTS) && !NOT_INPUTS.includes(key),
    );
    for (const [key, { placeholder, choices }] of others) {
      const value = placeholder === null ? '' : (choices?.[0] ?? OTHER_VALUES[key] ?? '1');
      const { code, err } = await raftLab(`advise --for etcd ${typedName(key)} ${value}`.trim());
      expect([code, err]).toEqual([
        2,
        expect.stringContaining(`${typedName(key)} does not apply with --for`),
      ]);
    }
  });

  const clusters = { nodes: '--nodes 3', places: '--places a+b+c@30' };
  describe.each(Object.entries(clusters))('with --%s', (clusterKey, cluster) => {
    it.each([null, ...systemIdSchema.options])(
      'each change a figure, are refused, or are said to have no effect: --for %s',
      async (system) => {
        useSmallSamples(40);
        const ignored: string[] = [];
        for (const [key, cases] of Object.entries(INPUTS)) {
          if (onlyConfirms(system, key)) continue;
          for (const [words, beside = ''] of (system === null && OF_BUILT_IN[key]) || cases) {
            const without = await answerTo(system, `${cluster} ${beside}`);
            const given = await answerTo(system, `${key === clusterKey ? '' : cluster} ${beside} ${words}`);
            const isAdmitted = given.admissions.some((sentence) => !without.admissions.includes(sentence));
            const isUsed = given.figures !== '' && given.figures !== without.figures;
            if (!given.isRefused && !isAdmitted && !isUsed) ignored.push(`${beside} ${words}`);
          }
        }
        expect(ignored).toEqual([]);
      },
    );
  });

  it('include the cluster size in a configuration, which is said to yield to --places', async () => {
    const { err } = await raftLab(
      'advise --for consul --places a+b+c@1 --present',
      '{"bootstrap_expect": 5}',
    );
    expect(err).toContain('The cluster size of 5 in --present has no effect');
  });
});
