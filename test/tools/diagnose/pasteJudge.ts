import { LabError } from '../../../src/shared/basics/errors';
import { headlineOf } from '../../../src/shared/diagnosis/headline';
import { findingsOf } from './incidents';
import { pasteFor } from './pasteGenerator';
import { plainAlias } from './recordedTruth';

/** Allowance for timestamps in whole seconds, and for the delay between an action and its record. */
const SLACK_MS = 1100;
/** Logs that begin as a majority restarts show a startup, and nothing that came before it. */
const MAJORITY_RESTARTS = ['etcd35-all-crash', 'etcd-quorum-lost-61s', 'etcd35-followers-crash'];
const MAJORITY_DOWN = [...MAJORITY_RESTARTS, 'etcd-quorum-lost-no-winner'];
const UNITS_MS = { ms: 1, s: 1000, min: 60_000 };
const NAME = String.raw`(?:paste(?:\.txt)?(?:, part \d+)?|[\w./:-]*\w)`;

const read = (text) =>
  findingsOf({ 'paste.txt': text }).catch((error: unknown) => {
    if (error instanceof LabError) return error.message;
    throw error;
  });

/** Returns the true member behind a name in the diagnosis, or undefined. A log without a name is known by its lines. */
function memberOf({ recording, parts }, name) {
  const anonymous = /^paste(?:\.txt)?(?:, part (\d+))?$/.exec(name);
  if (anonymous !== null) return parts.length === 1 ? parts[0].member : 'any';
  return recording.aliases.get(plainAlias(name.replace(/ \(.*/, '')));
}

function* aboutMembers(paste, { members, clusterSize, unreachable }) {
  const { recording, parts } = paste;
  const size = Object.keys(recording.lines).length;
  const hasGrown = parts.every(({ lines }) => lines.at(-1).ms >= recording.faultsMs[0]);
  const sizes = recording.name === 'etcd35-leader-removed' ? [size, size - 1] : [size];
  // Vault and OVSDB begin with one server.
  const mayBeSmaller = ['vault', 'ovsdb'].includes(recording.system) && !hasGrown;
  if (clusterSize !== null && !sizes.includes(clusterSize) && !(mayBeSmaller && clusterSize < size))
    yield `size: a cluster of ${clusterSize}`;
  if (members.length > size) yield `members: ${members.map(({ name }) => name).join(', ')}`;
  for (const names of [members.map(({ name }) => name), unreachable.map(({ member }) => member)]) {
    const known = names.map((name) => memberOf(paste, name)).filter((member) => member !== 'any');
    if (known.includes(undefined)) yield `stranger: one of ${names.join(', ')}`;
    else if (new Set(known).size < known.length) yield `twice: one of ${names.join(', ')}`;
  }
  for (const { name, hasLog } of members) {
    const member = memberOf(paste, name);
    if (hasLog && member !== 'any' && !parts.some((part) => part.member === member))
      yield `log: ${name} was not pasted`;
  }
}

function* aboutWin(paste, election, win) {
  const { term, leader, cause, candidates, previousLeader, leaderless, member, stall } = election;
  const { wins, faultsMs, name, truth } = paste.recording;
  const is = (said, real) => [real, 'any'].includes(memberOf(paste, said));
  if (win === undefined || !is(leader, win.member)) {
    yield `winner: ${leader} won term ${term}`;
    return;
  }
  const truths = [win.cause, ...(MAJORITY_RESTARTS.includes(name) ? ['startup'] : [])];
  const said = cause === 'unknown' ? candidates : [cause];
  if (!said.some((one) => truths.includes(one))) yield `cause: ${said.join(' or ')}, not ${win.cause}`;
  const earlier = wins.slice(0, wins.indexOf(win));
  const before = earlier.at(-1);
  // The previous leader is the last one that the logs show, and a paste may leave out a later one.
  const isShown = paste.parts.some(
    (part) => part.member === before?.member && part.lines.some(({ ms }) => ms === before.ms),
  );
  const led = isShown ? [before] : earlier;
  if (previousLeader !== null && before !== undefined && !led.some((one) => is(previousLeader, one.member)))
    yield `previous: ${previousLeader} led before term ${term}`;
  const actors = truth.done?.flatMap((action) => action.member ?? []);
  if (member !== null && actors !== undefined && !actors.some((actor) => is(member, actor)))
    yield `blamed: ${member}`;
  const beforeMs: number = before?.ms ?? 0;
  const faultMs: number = faultsMs.find((ms) => ms > beforeMs + SLACK_MS) ?? beforeMs;
  if (win.cause !== 'startup' && leaderless !== null && leaderless.ms > win.ms - faultMs + SLACK_MS)
    yield `leaderless: ${leaderless.ms} ms, but the fault came ${win.ms - faultMs} ms before the win`;
  const pauseMs = faultsMs.find((ms) => ms > faultMs + 100) - faultMs;
  const isPaused = truth.done?.some(({ action }) => action === 'SIGCONT');
  if (stall !== null && isPaused && stall.kind !== 'inferred' && stall.ms > pauseMs + SLACK_MS)
    yield `stall: ${stall.ms} ms, not ${pauseMs}`;
}

function* aboutElections(paste, { elections }) {
  const { wins } = paste.recording;
  const told = new Set();
  for (const election of elections) {
    const { term, leader, atMs } = election;
    // Without a term, a line means the last win before it, or one that its winner logs a moment later.
    const meant =
      term !== null && wins[0].term !== null
        ? [wins.find((one) => one.term === term)]
        : [100, 200].map((ms) => wins.findLast((one) => one.ms - ms <= (atMs ?? Infinity)));
    const [{ win, faults }] = meant
      .map((one) => ({ win: one, faults: [...aboutWin(paste, election, one)] }))
      .sort((a, b) => a.faults.length - b.faults.length);
    yield* faults;
    if (told.has(win)) yield `repeated: the win of ${leader} in term ${term}`;
    told.add(win);
  }
}

/** The diagnosis' own sentences, without the lines that it quotes. */
function sentencesOf(findings) {
  const { elections, unresolved, notes } = findings;
  const losses = [...elections, ...(unresolved === null ? [] : [unresolved])];
  const words = losses.flatMap((loss) => [loss.explanation, loss.wouldDecide, loss.account?.summary]);
  return [headlineOf(findings), ...words, ...notes].filter(Boolean).join('\n');
}

function* aboutSentences(paste, findings) {
  const { recording, parts } = paste;
  const text = sentencesOf(findings);
  const matches = (words) => text.matchAll(new RegExp(words, 'g'));
  const linesOf = (name) => parts.find(({ member }) => member === memberOf(paste, name))?.lines;
  const times = parts.flatMap(({ lines }) => lines.map(({ ms }) => ms));
  for (const [all, name] of matches(`[Tt]he leader (${NAME})`)) {
    const member = memberOf(paste, name);
    const isComplete = recording.wins[0].cause === 'startup';
    if (
      isComplete &&
      member !== undefined &&
      member !== 'any' &&
      !recording.wins.some((win) => win.member === member)
    )
      yield `leader: ${all} never led`;
  }
  for (const [all, a, b] of matches(`(${NAME})(?: and|,| stopped hearing from the leader) (${NAME})`)) {
    const member = memberOf(paste, a);
    if (member !== undefined && member !== 'any' && member === memberOf(paste, b)) yield `itself: ${all}`;
  }
  for (const [all, name] of matches(`(?:There is no|Add the) log of (?:the leader )?(${NAME})`)) {
    const isThere = findings.members.some(
      (one) => one.hasLog && memberOf(paste, one.name) === memberOf(paste, name),
    );
    if (linesOf(name) !== undefined && isThere) yield `missing: ${all}`;
  }
  for (const [all, name, term] of matches(
    `(${NAME}) (?:timed out at least \\d+ times? and )?moved to term (\\d+)`,
  )) {
    const own = linesOf(name)?.map((line) => line.text) ?? [];
    const isPreVote = own.some((line) => line.includes(`pre-candidate at term ${term}`));
    const hasMoved = own.some((line) =>
      new RegExp(`became (?:candidate|follower) at term ${term}\\b`).test(line),
    );
    if (isPreVote && !hasMoved) yield `term: ${all}`;
  }
  for (const [all, subject, amount, unit] of matches(
    String.raw`(cluster|There was)? ?(?:had )?no (?:quorum|(?:metadata )?leader)[a-z ]* for at least ([\d.]+) (ms|s|min)`,
  )) {
    const troubleMs = Math.max(...times) - recording.faultsMs[0];
    if (Number(amount) * UNITS_MS[unit] > troubleMs + SLACK_MS) yield `outage: ${all}`;
    if (subject !== undefined && !MAJORITY_DOWN.includes(recording.name)) yield `quorum: ${all}`;
  }
}

function* aboutLoss({ recording }, findings) {
  const { unresolved } = findings;
  const mayLackMajority =
    MAJORITY_DOWN.includes(recording.name) ||
    /partition|stall|mixed|causes/.test(`${recording.name} ${recording.cause}`);
  if (!mayLackMajority && /majority is missing/.test(headlineOf(findings)))
    yield 'quorum: the majority is missing';
  if (unresolved === null) return;
  const causes = [recording.cause, ...recording.wins.map(({ cause }) => cause)];
  if (recording.name === 'etcd-quorum-lost-no-winner') causes.push('crash');
  const isAfterFault = unresolved.evidence.every(({ atMs }) => atMs > recording.faultsMs[0] - SLACK_MS);
  const truths = causes.filter((cause) => cause !== 'startup');
  if (isAfterFault && !unresolved.candidates.some((cause) => truths.includes(cause)))
    yield `loss: ${unresolved.candidates.join(' or ')}, not ${recording.cause}`;
}

/** What must not depend on a paste's shape. */
function storyOf(findings) {
  if (typeof findings === 'string') return 'refused';
  const elections = findings.elections.map(({ term, leader, cause }) => `${term}:${leader}:${cause}`);
  const members = findings.members.map(({ name, hasLog }) => (hasLog ? name : `(${name})`));
  // A journal's prefix dates the banner, which lengthens the period.
  const headline = headlineOf(findings).replace(/ in (?:less than )?[\d.]+ (?:s|min)/g, '');
  return [headline, ...elections, ...members.sort(), findings.clusterSize].join(' | ');
}

/** Diagnoses a generated paste, and lists the statements that the truth or the plain paste contradicts. */
export async function judge(seed: number) {
  const paste = pasteFor(seed);
  const plain = await read(paste.plain);
  const shaped = paste.shapes.length === 0 ? plain : await read(paste.shaped);
  const faults = [...new Set([plain, shaped])].flatMap((findings) =>
    typeof findings === 'string'
      ? /known format|wrapped/.test(findings)
        ? []
        : [`refused: ${findings}`]
      : [aboutMembers, aboutElections, aboutSentences, aboutLoss].flatMap((check) => [
          ...check(paste, findings),
        ]),
  );
  const saysWrapped = /wrapped/.test(typeof shaped === 'string' ? shaped : shaped.notes.join());
  // Only the times separate members without captions, and reversing each member's lines changes what they show.
  const isOrdered = paste.hasCaptions || !paste.shapes.includes('newest first');
  // A prefix names the program, and so identifies a log that has only lines which other programs write too.
  const logs = typeof plain === 'string' ? 0 : plain.members.filter(({ hasLog }) => hasLog).length;
  // Only a journal's prefix dates a banner at the end of an excerpt.
  const datesMore =
    paste.shapes.includes('journal') && paste.parts.some(({ lines }) => !lines.at(-1).isDated);
  const isComparable = isOrdered && !datesMore && (!paste.hasPrefixes || logs === paste.parts.length);
  if (isComparable && storyOf(plain) !== storyOf(shaped) && !saysWrapped)
    faults.push(`shape: ${paste.shapes.join(', ')}: ${storyOf(shaped)}; plainly: ${storyOf(plain)}`);
  const isNamed =
    typeof shaped !== 'string' &&
    shaped.elections.some(({ cause }) => !['unknown', 'startup'].includes(cause));
  return {
    faults: [...new Set(faults)].map((fault) => `seed ${seed}, ${paste.recording.name}: ${fault}`),
    isNamed,
    saysWrapped,
  };
}
