import { capitalised } from '../../../shared/basics/format';
import type { Election, ElectionTimeline } from '../../../shared/diagnosis/findings';
import type { TracedDisturbance } from '../../../shared/results/trace';
import { accountBefore } from './account';
import { verdictOn } from './cause';
import type { Complaints } from './complaints';
import type { Episode } from './episode';
import { is, leaderIn } from './events';
import { factsIn, failuresIn } from './failedTerms';
import { quoted, timeOf, type LogEvent } from './member';
import { isWithoutLeaderSince, outageBefore } from './outage';
import { isNewMember } from './startup';
import type { Verdict } from './verdict';

const MAX_TIMELINE_FACTS = 200;
const MAX_TIMELINE_MS = 120_000;

export function electionIn(episode: Episode, complaints: Complaints, hasTimeline: boolean): Election {
  const { cluster, won, oldLeader } = episode;
  const verdict = verdictOn(episode);
  const atMs = timeOf(won.first.event);
  const isTimed = atMs !== null && verdict.isWithheld !== true;
  const isStartup = verdict.cause === 'startup';
  // JetStream's reports of a missing leader always count, unlike the timeouts of a new member that waits for its peers.
  const witnesses = cluster.members.filter(
    (member) => !isStartup || cluster.system === 'nats' || !isNewMember(episode, member),
  );
  const outage = isTimed ? outageBefore(episode, witnesses) : null;
  const leaderless = isTimed && !isStartup ? leaderlessIn(episode, verdict) : null;
  const account = verdict.isWithheld === true ? null : accountBefore(episode, verdict, complaints);
  // A single member may have been cut off, so its time without a leader is the cluster's only if it went on to win.
  const isOfCluster = outage !== null && (outage.isOfCluster || outage.since.member === won.leader);
  const outageMs = isOfCluster ? outage.ms : 0;
  return {
    term: won.term,
    leader: won.leader.name,
    atMs,
    previousLeader: verdict.isWithheld === true ? null : (oldLeader?.name ?? null),
    leaderless: outageMs > (leaderless?.ms ?? 0) ? { ms: outageMs, isLowerBound: true } : leaderless,
    ...(outage !== null && {
      outage: { ms: outage.ms, summary: outage.summary, ...(outage.down && { down: outage.down }) },
    }),
    ...failuresIn(episode, verdict),
    cause: verdict.cause,
    member: verdict.member?.name ?? null,
    stall: verdict.stall ?? null,
    explanation: [
      verdict.explanation,
      outage && `${capitalised(outage.summary)}.`,
      account?.statedCause && `Stated cause: ${account.what}.`,
    ]
      .filter(Boolean)
      .join(' '),
    candidates: verdict.candidates ?? [],
    wouldDecide: verdict.wouldDecide ?? null,
    account,
    evidence: quoted([...verdict.evidence, outage?.since, won.first.event]),
    timeline: hasTimeline && atMs !== null ? timelineOf(episode, verdict) : null,
  };
}

function leaderlessIn(episode: Episode, { lostAtMs, evidence }: Verdict): Election['leaderless'] {
  const { won, atMs, firstTimeout, waits, oldLeader } = episode;
  if (!won.first.isPrompt || won.first.mayBeLate) return null;
  const sinceLossMs = isWithoutLeaderSince(episode, lostAtMs) ? Math.round(atMs - lostAtMs) : null;
  const isRounded = won.first.event.line.time?.isWholeSecond === true;
  if (sinceLossMs !== null && !isRounded) return { ms: sinceLossMs, isLowerBound: false };
  // A single follower's timeout does not show that the others had lost the leader too.
  if (sinceLossMs === null && (firstTimeout === undefined || won.leader === oldLeader)) return null;
  const mayBeCutOff =
    firstTimeout !== undefined &&
    episode.timeouts(won.leader).length === 0 &&
    episode.timeouts(firstTimeout.member).length > 1;
  if (sinceLossMs === null && mayBeCutOff) return null;
  const logged = oldLeader === null ? undefined : episode.campaign(won.leader).find(is('waited'));
  const waitedMs = logged?.sign.ms ?? waits?.shortestMs ?? 0;
  const start = sinceLossMs === null ? firstTimeout : evidence.find((event) => event?.atMs === lostAtMs);
  // A start in whole seconds may have been up to a second later.
  const roundingMs = start?.line.time?.isWholeSecond === true ? 1000 : 0;
  const loggedMs = Math.max(0, (sinceLossMs ?? atMs - (firstTimeout?.atMs ?? atMs)) - roundingMs);
  const ms = sinceLossMs === null ? loggedMs + waitedMs : loggedMs;
  return ms === 0 ? null : { ms, isLowerBound: true };
}

function timelineOf(episode: Episode, verdict: Verdict): ElectionTimeline {
  const { cluster, atMs, won, previous, oldLeader } = episode;
  const marks = disturbancesOf(episode, verdict);
  const events = cluster.members
    .flatMap((member) => episode.campaign(member).concat(won.sightings.get(member)?.event ?? []))
    .filter((event) => timeOf(event) !== null && Math.abs(event.atMs - atMs) <= MAX_TIMELINE_MS);
  const isListed = ({ member, peer }: LogEvent): boolean => member.isCounted && peer?.isCounted !== false;
  const facts = factsIn(events.filter(isListed).map((event) => asFact(event, won.term ?? 0)))
    .sort((a, b) => a.atMs - b.atMs)
    .slice(-MAX_TIMELINE_FACTS)
    .map((fact) => ({ ...fact, atMs: fact.atMs - atMs }));
  const disturbances = marks.filter((mark) => Math.abs(mark.atMs) <= MAX_TIMELINE_MS);
  const times = [0, ...[...facts, ...disturbances].map((one) => one.atMs)];
  const [firstMs, lastMs] = [Math.min(...times), Math.max(...times)];
  const marginMs = Math.max(50, (lastMs - firstMs) / 10);
  const isKnown = oldLeader?.isCounted === true && verdict.cause !== 'startup';
  return {
    fromMs: firstMs - marginMs,
    toMs: lastMs + marginMs,
    startsWith: isKnown
      ? { leader: oldLeader.node, term: previous?.leader === oldLeader ? (previous.term ?? 0) : 0 }
      : null,
    facts,
    disturbances,
  };
}

/** Converts a system-specific message that names the leader, from a log without terms, into a Raft fact. */
function asFact(event: LogEvent, term: number): LogEvent {
  const leader = leaderIn(event);
  if (leader === null || event.sign.type === 'fact') return event;
  const fact =
    leader === event.member
      ? ({ type: 'roleChanged', role: 'leader', term, reason: 'electionWon' } as const)
      : ({ type: 'leaderRecognised', leader: leader.node, term } as const);
  return { ...event, sign: { type: 'fact', fact } };
}

function disturbancesOf(
  episode: Episode,
  { cause, member, stall, lostAtMs, evidence }: Verdict,
): TracedDisturbance[] {
  if (member?.isCounted !== true) return [];
  const mark = (
    ms: number | undefined,
    text: string,
    effect: TracedDisturbance['effect'],
  ): TracedDisturbance[] =>
    ms === undefined ? [] : [{ atMs: ms - episode.atMs, node: member.node, text, effect }];
  const own = (type: LogEvent['sign']['type']): number | undefined =>
    evidence.find((event) => event?.member === member && event.sign.type === type)?.atMs;
  if (stall !== undefined && stall.atMs !== null) {
    const text =
      stall.kind === 'disk' ? 'slow fsync' : stall.kind === 'inferred' ? 'earliest start of stall' : 'stall';
    return [...mark(stall.atMs - stall.ms, text, 'paused'), ...mark(stall.atMs, 'stall ends', 'resumed')];
  }
  if (cause === 'transfer') return mark(own('handingOver') ?? lostAtMs, 'handover', 'other');
  if (cause === 'shutdown') return mark(own('stopping'), 'signal', 'other');
  if (cause !== 'crash') return [];
  const [downMs, upMs] = [lostAtMs ?? episode.firstTimeout?.atMs, own('started')];
  const isDownFirst = downMs !== undefined && downMs < (upMs ?? Infinity);
  return [
    ...mark(isDownFirst ? downMs : undefined, lostAtMs === undefined ? 'down by now' : 'crash', 'down'),
    ...mark(upMs, 'restart', 'up'),
  ];
}
