// @module-tag slow
import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../src/node/random';
import type { Election, Findings } from '../../../src/shared/diagnosis/findings';
import { headlineOf } from '../../../src/shared/diagnosis/headline';
import { lacksMajority } from '../../../src/shared/diagnosis/words';
import { actionsFor } from '../../../src/tools/diagnose/remedy/actions';
import { caseCount, seeds } from '../../seeds';
import { asFiles, findingsOf, linesOf, OUTAGES, timesOf } from './incidents';

/** Excerpts per recording. */
const EXCERPTS = caseCount(40);
/** Allowance for timestamps in whole seconds. */
const SLACK_MS = 1100;
/** Longest time from the kill to a survivor's first timeout. */
const DETECTION_MS = 4000;

type Window = readonly [fromMs: number, toMs: number];

describe.each(OUTAGES)('the outage $name', ({ logs, truth, cause }) => {
  const [killed, downMs, upMs] = [truth.killed!, Date.parse(truth.killedAt!), Date.parse(truth.restartedAt!)];
  const members = Object.keys(logs);
  const survivors = members.filter((member) => !killed.includes(member));
  const ids = members.map((member) => /(\w+) became follower/.exec(logs[member])![1]);
  const memberOf = (name: string) =>
    members.find((member, at) => [member, ids[at]].includes(name.split(' ')[0]));
  const lines = members.map((member) => linesOf(logs[member]));
  const timesMs = lines.map((own) => timesOf(own).map((time) => Date.parse(`${time}Z`)));

  function excerpt(shown: readonly string[], windows: readonly Window[], joint: string, trim = () => 0) {
    const files = shown.map((member) => {
      const at = members.indexOf(member);
      const parts = windows.map(([fromMs, toMs]) => {
        const own = lines[at].filter((_, line) => timesMs[at][line] >= fromMs && timesMs[at][line] <= toMs);
        return own.slice(trim(), own.length - trim()).join('\n');
      });
      return [member, parts.filter(Boolean).join(joint)];
    });
    return asFiles(Object.fromEntries(files.filter(([, text]) => text.includes(' became '))));
  }

  function* contradictions(findings: Findings, whole: Election) {
    const { elections, unresolved, unreachable, cutOff } = findings;
    const headline = headlineOf(findings);
    if (/returned|return of|deposed/.test(headline)) yield 'a disruptive member';
    if (unresolved?.isCutOff || cutOff.length > 0) yield 'an isolated member';
    if (unresolved && !unresolved.candidates.includes(cause)) yield 'the cause of the loss';
    if (/rose by \d\d in (less than )?\d s/.test(headline)) yield 'the pace of the terms';
    if (unreachable.some(({ member }) => !killed.includes(memberOf(member)))) yield 'an unreachable survivor';
    const election = elections.find(({ atMs }) => atMs > downMs);
    if (election === undefined) return;
    const { term, leader, member, failedTermCount, leaderless, outage, candidates } = election;
    if (term !== whole.term || memberOf(leader) !== whole.leader) yield 'the winner';
    if (![election.cause, ...candidates].includes(cause)) yield `the cause ${election.cause}`;
    if (![member ?? [], outage?.down ?? []].flat().every((name) => killed.includes(memberOf(name))))
      yield 'the blame';
    if (![null, whole.failedTermCount].includes(failedTermCount)) yield `${failedTermCount} failed terms`;
    const excessMs = (leaderless?.ms ?? 0) - (whole.atMs - downMs);
    if (excessMs > SLACK_MS || (leaderless?.isLowerBound === false && excessMs < -3 * SLACK_MS))
      yield 'the length';
    if (unresolved !== null || lacksMajority(findings)) yield 'a lasting outage';
    if (unreachable.some((one) => memberOf(one.member) === truth.restarted))
      yield 'a voter that is still down';
  }

  it('is a lost quorum in the whole logs, and the advice names every member that was down', async () => {
    const findings = await findingsOf(asFiles(logs));
    const [first, last] = findings.elections;
    expect([...contradictions(findings, last)]).toEqual([]);
    expect(headlineOf(findings)).toMatch(/^There was no quorum for at least/);
    expect(last.outage.ms).toBeGreaterThan(upMs - downMs - DETECTION_MS);
    expect(last.outage.down.toSorted()).toEqual(killed);
    expect(last.failedTermCount).toBe(last.term - first.term - 1);
    expect(actionsFor(findings, null)[0].text.match(/\bm\d/g)).toEqual(killed);
  });

  it.each([
    ['all logs', members, '\n...\n'],
    ['all logs, without a mark between them', members, '\n'],
    ['one survivor’s log', survivors.slice(0, 1), '\n...\n'],
  ])('is a lost quorum in the start and end of %s', async (_, shown, joint) => {
    const windows = [downMs, upMs].map((ms): Window => [ms - 2000, ms + 10_000]);
    const findings = await findingsOf(excerpt(shown, windows, joint));
    expect(headlineOf(findings)).toMatch(/quorum/);
    expect(findings.elections.at(-1).leaderless.ms).toBeGreaterThan(upMs - downMs - DETECTION_MS);
  });

  it('is not contradicted by any excerpt', { timeout: 480_000 + 100 * EXCERPTS }, async () => {
    const whole = (await findingsOf(asFiles(logs))).elections.at(-1);
    const faults: string[] = [];
    let judged = 0;
    for (const seed of seeds(EXCERPTS, 0)) {
      const random = seededRandom(seed, 0);
      const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!;
      const start: Window = [downMs - pick([60, 3, -2]) * 1000, downMs + pick([3, 6, 12, 30]) * 1000];
      const end: Window = [upMs - pick([20, 6, 1, 0]) * 1000, upMs + pick([2, 4, 7, 30]) * 1000];
      const shown = members.filter(() => random() < 0.7);
      const windows = pick([[start], [end], [start, end], [start, end]]);
      const files = excerpt(shown, windows, pick(['\n...\n', '\n']), () => pick([0, 0, 0, 2, 7]));
      if (Object.keys(files).length === 0) continue;
      const findings = await findingsOf(files);
      for (const fault of contradictions(findings, whole))
        faults.push(`seed ${seed}, ${fault}: ${headlineOf(findings)}`);
      judged += 1;
    }
    expect(faults).toEqual([]);
    expect(judged).toBeGreaterThan(EXCERPTS / 2);
  });
});
