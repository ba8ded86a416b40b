import { duration } from '../basics/format';
import { nodeLetter } from '../basics/ids';
import type { LeaderOutlook } from '../predict/advice';
import { splitVotesInWords } from '../predict/predictedRate';
import { blocksOf, numbers, section, text, type Block, type Cell } from './blocks';

const STEPS_DOWN: Cell = {
  text: 'no leader lasts',
  tone: 'bad',
  tip: 'With CheckQuorum, a leader steps down if its majority is farther away than its minimum timeout.',
};

/** Builds the advice's tables on where the leader should be and what the loss of a site does. Empty without sites. */
export function siteSections(leaders: readonly LeaderOutlook[]): Block[] {
  return leaders.length === 0 ? [] : blocksOf(leaderSection(leaders), lossSection(leaders));
}

function leaderSection(leaders: readonly LeaderOutlook[]): Block | null {
  const tip =
    'The best site has the lowest commit latency. Ties go to the site with the shortest downtime after a leader crash.';
  return section(
    { text: 'Leader placement', detail: 'best first', tip },
    numbers(
      ['site', 'commit', 'downtime p50', 'p99', 'split votes'],
      leaders.map((leader) => [
        siteWithNodes(leader),
        leader.stepsDown ? STEPS_DOWN : duration(leader.commitMs),
        ...[leader.p50DowntimeMs, leader.p99DowntimeMs].map((ms) => duration(ms)),
        splitVotesInWords(leader),
      ]),
    ),
  );
}

function lossSection(leaders: readonly LeaderOutlook[]): Block | null {
  const title = 'Loss of a site';
  if (leaders.every(({ ifLost }) => ifLost === null))
    return section(
      title,
      text('The loss of any site leaves no majority: nothing commits until it returns.', 'bad'),
    );
  return section(
    title,
    numbers(
      ['site', 'majority', 'downtime p99', 'split votes', 'best commit', 'next crash'],
      leaders.map((leader) => [siteWithNodes(leader), ...lossCells(leader)]),
    ),
    text(
      'Downtime and split votes apply if the leader is in the lost site. The best commit latency afterwards needs a leader in the site named.',
      'soft',
    ),
  );
}

function lossCells({ ifLost }: LeaderOutlook): Cell[] {
  if (ifLost === null) return [{ text: 'lost', tone: 'bad' }, '', '', '', ''];
  const { p99DowntimeMs, commitMs, bestSite, spareNodes } = ifLost;
  return [
    'kept',
    duration(p99DowntimeMs),
    splitVotesInWords(ifLost),
    ifLost.stepsDown ? STEPS_DOWN : `${duration(commitMs)} at ${bestSite}`,
    spareNodes > 0 ? 'survived' : { text: 'outage', tone: 'warn' },
  ];
}

function siteWithNodes({ site, nodes }: LeaderOutlook): string {
  return `${site} (${nodes.map(nodeLetter).join(', ')})`;
}
