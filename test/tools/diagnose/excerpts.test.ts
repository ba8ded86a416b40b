// @module-tag slow
import { expect, it } from 'vitest';
import { seededRandom } from '../../../src/node/random';
import { LabError } from '../../../src/shared/basics/errors';
import { headlineOf } from '../../../src/shared/diagnosis/headline';
import { caseCount, seeds } from '../../seeds';
import { asFiles, findingsOf, INCIDENTS, linesOf, timesOf, WITH_ONE_CAUSE } from './incidents';

/** Excerpts per incident. */
const EXCERPTS = caseCount(40);
/** Logs that begin as a majority restarts show a startup, and nothing that came before it. */
const MAJORITY_RESTARTS = ['etcd35-all-crash', 'etcd-quorum-lost-61s', 'etcd35-followers-crash'];

function timedLines([member, text]) {
  const lines = linesOf(text);
  return { member, lines, seconds: timesOf(lines).map((time) => Date.parse(`${time}Z`) / 1000) };
}

/** Some members' logs, each for a period of its own. */
function excerpt(logs, random) {
  const periods: string[] = [];
  const files = {};
  for (const { member, lines, seconds } of logs) {
    if (random() < 0.25) continue;
    const [first, last] = [Math.min(...seconds), Math.max(...seconds) + 1];
    const [a = 0, b = 0] = [random(), random()]
      .map((share) => Math.round(share * (last - first)))
      .sort((x, y) => x - y);
    const [from, to] = [random() < 0.35 ? 0 : a, random() < 0.45 ? last - first : b];
    files[`${member}.log`] = lines
      .filter((_, at) => seconds[at] >= first + from && seconds[at] < first + to)
      .join('\n');
    periods.push(`${member} ${from}-${to}`);
  }
  return { files, name: periods.join(', ') };
}

it.each(INCIDENTS.map((one) => [one.name, one]))(
  'in any excerpt of %s, a cause is right, or unknown with the truth among its candidates',
  async (name, { logs, cause, truth }) => {
    const whole = (await findingsOf(asFiles(logs))).elections.map((election, place) => ({
      ...election,
      cause: truth.elections?.[place]!.cause ?? (election.cause === 'startup' ? 'startup' : cause),
    }));
    const timed = Object.entries(logs).map(timedLines);
    const wrong: string[] = [];
    for (const seed of seeds(EXCERPTS, 0)) {
      const { files, name: periods } = excerpt(timed, seededRandom(seed, 0));
      const findings = await findingsOf(files).catch((error: unknown) => {
        if (error instanceof LabError && /known format|is empty/.test(error.message)) return null;
        throw error;
      });
      for (const election of findings?.elections ?? []) {
        const same = whole.filter(({ term, atMs }) =>
          term === null || election.term === null
            ? atMs! <= Number(election.atMs) + 1500
            : term === election.term,
        );
        const truths = [same.at(-1)?.cause, ...(MAJORITY_RESTARTS.includes(name) ? ['startup'] : [])];
        const said = election.cause === 'unknown' ? election.candidates : [election.cause];
        if (!said.some((one) => truths.includes(one)))
          wrong.push(
            `seed ${seed}, ${periods}: term ${election.term} is ${said.join(' or ')}, not ${truths[0]}: ${election.explanation}`,
          );
      }
    }
    expect(wrong).toEqual([]);
  },
);

/** How a headline names each cause. */
const NAMES = {
  crash: /crash|died|restart|refused|no quorum/,
  shutdown: /shutdown|told to stop|stop signal|hand(ed )?over/,
  transfer: /transfer|hand(ed )?over/,
  'leader-stall': /stall|fsync/,
  'follower-stall': /stall|fsync|returned|deposed/,
  partition: /partition|returned|deposed|respond|others have a leader|lost contact/,
};
const STEPS = 40;

it.each(WITH_ONE_CAUSE.filter(({ cause }) => cause in NAMES).map((one) => [one.name, one]))(
  'extending an excerpt of %s never loses the right cause from the headline',
  async (_, { logs, cause }) => {
    const timed = Object.entries(logs).map(timedLines);
    const seconds = [...new Set(timed.flatMap((log) => log.seconds))].sort((a, b) => a - b);
    const stride = Math.ceil(seconds.length / STEPS);
    const endings = seconds.filter((_second, at) => (seconds.length - 1 - at) % stride === 0);
    const lost: string[] = [];
    for (const members of [timed, ...timed.map((log) => [log])]) {
      let earlier: string | null = null;
      for (const end of endings) {
        const files = members
          .map(({ member, lines, seconds: own }) => [
            `${member}.log`,
            lines.filter((_line, at) => own[at]! <= end).join('\n'),
          ])
          .filter(([, text]) => text !== '');
        const headline = await findingsOf(Object.fromEntries(files)).then(headlineOf, (error: unknown) => {
          if (error instanceof LabError && /known format|is empty/.test(error.message)) return '';
          throw error;
        });
        const isNamed = NAMES[cause].test(headline);
        if (earlier !== null && !isNamed)
          lost.push(`${members.map(({ member }) => member).join()}: "${earlier}" became "${headline}"`);
        earlier = isNamed ? headline : null;
      }
    }
    expect(lost).toEqual([]);
  },
);
