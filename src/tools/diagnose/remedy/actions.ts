import { unreachable } from '../../../shared/basics/errors';
import { inSeries } from '../../../shared/basics/format';
import type { RemedyAction } from '../../../shared/diagnosis/diagnosis';
import type { Cause, Election, Findings } from '../../../shared/diagnosis/findings';
import { accountShown, incidentGroups, isHandover } from '../../../shared/diagnosis/words';
import type { SystemSetting } from '../../../shared/systems/system';
import { crashRemedy, diskRemedy, pauseRemedy } from '../diagnosis/checks';
import { howToGetPreVote, TRAITS } from '../systemTraits';
import { distinctSorted } from '../lists';

const MOST_NAMED = 5;
/** Longest leaderless period that is consistent with a leadership transfer. */
const HANDOVER_MS = 500;

/**
 * Returns the recommended actions, other than timeout changes, for the causes of elections that need one.
 * @param setting the current setting, or null if unknown
 */
export function actionsFor(findings: Findings, setting: SystemSetting | null): RemedyAction[] {
  const preVote = preVoteRemedy(findings, setting);
  return incidentGroups(findings).flatMap((group) => {
    const last = group.at(-1);
    if (last === undefined || last.cause === 'startup' || isHandover(last)) return [];
    const { cause } = last;
    const account = accountShown(last);
    const sentences = account === null ? sentencesFor(cause, group, preVote) : [account.nextStep];
    const text = sentences.filter((sentence) => sentence !== null).join(' ');
    const { what = null, statedCause = null } = account ?? {};
    return { cause, what, statedCause, elections: group.length, text };
  });
}

function sentencesFor(
  cause: Exclude<Cause, 'startup'>,
  group: readonly Election[],
  preVote: string | null,
): (string | null)[] {
  const members = membersOf(group);
  const ended = membersOf(
    group,
    group.flatMap(({ outage }) => outage?.down ?? []),
  );
  switch (cause) {
    case 'leader-stall':
      return [stallRemedy(group, members ?? 'the leader')];
    case 'follower-stall':
      return [stallRemedy(group, members ?? 'the follower'), preVote];
    case 'crash':
      return [crashRemedy(ended ?? 'the leader')];
    case 'shutdown':
      return [
        `If you did not plan to stop ${ended ?? 'the leader'}, find out what did: a package upgrade, a node drain or a failed liveness probe.`,
        group.some(({ leaderless }) => (leaderless?.ms ?? 0) > HANDOVER_MS)
          ? 'In planned maintenance, transfer leadership first and restart the leader last.'
          : null,
      ];
    case 'transfer':
      return [
        'Leadership was transferred on request, which is harmless. If you did not ask for it, look for an operator or a maintenance script that does.',
      ];
    case 'partition':
      return [
        `Check the network between ${members ?? 'the member that was cut off'} and the other members: packet loss, firewall changes, and restarts of a proxy or an overlay network.`,
        'A longer timeout rides out only brief interruptions, and prolongs longer outages.',
        preVote,
      ];
    case 'unknown': {
      const [first, ...others] = new Set(group.flatMap(({ wouldDecide }) => wouldDecide ?? []));
      const listed = 'Each of these elections lists the log or metric that would identify its cause.';
      return [others.length > 0 ? listed : (first ?? null)];
    }
    default:
      return unreachable(cause);
  }
}

function stallRemedy(group: readonly Election[], members: string): string {
  const syncsMs = group.flatMap(({ stall }) => (stall?.kind === 'disk' ? stall.ms : []));
  return syncsMs.length > 0
    ? diskRemedy(members, syncsMs)
    : `${pauseRemedy(members)} A longer timeout keeps the leader, but requests still wait for a stalled one.`;
}

/** Returns advice about the risk of running without PreVote, or null if PreVote is on or its state is unknown. */
function preVoteRemedy({ system, settings }: Findings, setting: SystemSetting | null): string | null {
  const isOn = settings.preVote ?? setting?.elections.preVote;
  if (isOn !== false) return null;
  const risk = 'a member that lost contact can depose a healthy leader when it returns';
  const { preVoteBy } = TRAITS[system];
  if (preVoteBy === 'nothing') return `NATS has no PreVote, so ${risk}.`;
  const state = settings.preVote === false ? `PreVote is off, so ${risk}` : `If PreVote is off, ${risk}`;
  return `${state}: ${howToGetPreVote(system)}.`;
}

function membersOf(group: readonly Election[], others: readonly string[] = []): string | null {
  const names = distinctSorted(group.flatMap(({ member }) => member ?? []).concat(others));
  if (names.length === 0) return null;
  return inSeries(names.length > MOST_NAMED ? [...names.slice(0, MOST_NAMED), 'others'] : names);
}
