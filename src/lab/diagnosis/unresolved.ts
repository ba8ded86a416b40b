import { inSeries, plural } from '../../shared/basics/format';
import type { Findings } from '../../shared/diagnosis/findings';
import type { Sign } from '../logs/dialect';
import { endsTerm } from './leaderExit';
import { is, isTimeout, leaderIn, quoted, termOf, type LogEvent, type Member } from './member';
import type { WonTerm } from './wonTerms';

const EXITS: Partial<Record<Sign['type'], string>> = {
  stopping: 'was told to stop',
  died: 'died',
  started: 'was restarted',
  quorumLost: 'lost its majority',
};

/** Signs that the last known leader was lost. */
export function unresolvedIn(members: readonly Member[], last: WonTerm | undefined): Findings['unresolved'] {
  const hasAllLogs = members.length > 1 && members.every(({ log }) => log !== null);
  const troubled = members.flatMap((member) => {
    const events = member.log?.events ?? [];
    const known = events.findLastIndex((event) => leaderIn(event) !== null);
    const since = events.slice(known + 1).filter(({ atMs }) => atMs >= (last?.first.event.atMs ?? -Infinity));
    const exit =
      member === last?.leader ? since.find((event) => endsTerm(event, null)) : since.find(is('quorumLost'));
    // hashicorp/raft does not name the leader that ends a candidacy. With all logs, no new one was elected.
    const ended = hasAllLogs
      ? since.findLastIndex(({ line }) => /entering follower state/i.test(line.text))
      : -1;
    const timeouts = since.slice(ended + 1).filter(isTimeout);
    // A member that starts logs its stored term in the same words.
    const running = since.some(is('started')) ? [] : since;
    const rise = running.findLast((event) => showsNewTerm(event) && (termOf(event) ?? 0) > (last?.term ?? 0));
    return timeouts.length > 0 || exit !== undefined || rise !== undefined
      ? [{ member, timeouts, exit, rise }]
      : [];
  });
  if (troubled.length === 0) return null;
  const clauses = troubled.map(({ member, timeouts, exit, rise }) => {
    const stood = timeouts.length === 0 ? [] : [`timed out at least ${plural(timeouts.length, 'time')}`];
    const rose = rise === undefined ? [] : [`moved to term ${termOf(rise) ?? ''}`];
    const left = exit === undefined ? [] : [EXITS[exit.sign.type] ?? 'stepped down'];
    return `${exit === undefined ? '' : 'the leader '}${member.name} ${inSeries([...left, ...stood, ...rose])}`;
  });
  const advice = troubled.some(({ timeouts }) => timeouts.length > 2)
    ? ' A member that keeps timing out reaches no majority: check that its peers run, then DNS, TLS and firewalls.'
    : '';
  const others = hasAllLogs ? '' : ' The logs of the other members may show an election.';
  return {
    explanation: `The logs name no leader after ${inSeries(clauses)}.${others}${advice}`,
    evidence: quoted(
      troubled.flatMap(({ member, timeouts, exit, rise }): (LogEvent | undefined)[] => [
        exit,
        rise,
        timeouts[0],
        timeouts.at(-1),
        timeouts.length > 2 ? member.log?.events.findLast(is('peerLost')) : undefined,
      ]),
    ),
  };
}

function showsNewTerm({ sign }: LogEvent): boolean {
  return sign.type === 'higherTerm' || (sign.type === 'fact' && sign.fact.type === 'termAdvanced');
}
