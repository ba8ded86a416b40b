// @module-tag slow
import { describe, expect, it } from 'vitest';
import { LabError } from '../../../src/shared/basics/errors';
import {
  asFiles,
  findingsOf,
  linesOf,
  skewed,
  timesOf,
  WITH_ONE_CAUSE,
  type Incident,
  type Logs,
} from './incidents';

/** An election that the complete logs show, with less evidence: its cause is the true one, or among the candidates. */
async function wrongCauses(
  { name, logs, cause }: Incident,
  variants: Iterable<readonly [string, Logs]>,
): Promise<string[]> {
  const whole = await findingsOf(asFiles(logs));
  const startups = whole.elections.filter((election) => election.cause === 'startup');
  const isAllRestarted = name === 'etcd35-all-crash';
  const wrong: string[] = [];
  for (const [variant, files] of variants) {
    const findings = await findingsOf(files).catch((error: unknown) => {
      if (error instanceof LabError && /known format|is empty/.test(error.message)) return null;
      throw error;
    });
    const elections = findings?.elections ?? [];
    if (elections.length > whole.elections.length) wrong.push(`${variant}: ${elections.length} elections`);
    for (const [place, election] of elections.entries()) {
      const { term, candidates, wouldDecide } = election;
      const said = election.cause === 'unknown' ? candidates : [election.cause];
      const mayBeStartup =
        term === null ? place < startups.length : startups.some((one) => (one.term ?? term) === term);
      const truths = [
        ...(mayBeStartup ? ['startup'] : []),
        ...(mayBeStartup && term !== null ? [] : [cause]),
      ];
      // Logs that begin with the restart of all members show a startup.
      if (isAllRestarted && variant.startsWith('since')) truths.push('startup');
      if (!said.some((one) => truths.includes(one)))
        wrong.push(`${variant}: term ${term} is ${said.join(' or ')}`);
      if (election.cause === 'unknown' && (wouldDecide === null || candidates.length < 2))
        wrong.push(`${variant}: term ${term} is unknown without a way to decide`);
    }
  }
  return wrong;
}

function* subsets({ logs }: Incident): Generator<readonly [string, Logs]> {
  const entries = Object.entries(logs);
  for (let mask = 1; mask < 1 << entries.length; mask += 1) {
    const chosen = entries.filter((_, place) => (mask >> place) % 2 === 1);
    yield [chosen.map(([member]) => member).join(), asFiles(Object.fromEntries(chosen))];
  }
}

function* skews({ logs }: Incident): Generator<readonly [string, Logs]> {
  for (const member of Object.keys(logs)) {
    for (const seconds of [-7200, -45, -20, -8, -3, 3, 8, 20, 45, 19_800])
      yield [
        `${member} ${seconds} s`,
        asFiles(logs, (text, own) => (own === member ? skewed(text, seconds) : text)),
      ];
  }
}

function* searches({ logs }: Incident): Generator<readonly [string, Logs]> {
  for (const words of [
    /leader/i,
    /raft/i,
    /elect/i,
    /term/,
    /leader|elect/i,
    /became|entering/i,
    /warn|error| [WE] \|/i,
  ]) {
    const grep = (text: string): string =>
      linesOf(text)
        .filter((line) => words.test(line))
        .join('\n');
    yield [`grep ${words.source}`, asFiles(logs, grep)];
  }
}

/** What `journalctl --since` and `--until` leave of every log, and of each single one. */
function* periods({ logs }: Incident): Generator<readonly [string, Logs]> {
  const times = Object.fromEntries(
    Object.entries(logs).map(([member, text]) => [member, timesOf(linesOf(text))]),
  );
  const seconds = [...new Set(Object.values(times).flat())].sort();
  for (const [place, second] of seconds.entries()) {
    const cut = (side: string) => (text: string, member: string) =>
      linesOf(text)
        .filter((_, at) => (side === 'since') === times[member]![at]! >= second)
        .join('\n');
    for (const side of ['since', 'until']) yield [`${side} ${second}`, asFiles(logs, cut(side))];
    // Cutting a log that has no line in the previous second would repeat an earlier variant.
    for (const member of Object.keys(logs).filter((one) => times[one]!.includes(seconds[place - 1]!)))
      yield [
        `${member} since ${second}`,
        asFiles(logs, (text, own) => (own === member ? cut('since')(text, own) : text)),
      ];
  }
}

describe.each([
  ['with any of the logs left out', subsets],
  ['with a wrong clock', skews],
  ['in the output of grep', searches],
  ['in logs that begin late or end early', periods],
])('%s, a cause is right or unknown', (_, variantsOf) => {
  it.each(WITH_ONE_CAUSE.map((one) => [one.name, one] as const))('%s', async (_name, one) => {
    expect(await wrongCauses(one, variantsOf(one))).toEqual([]);
  });
});
