import { cached } from '../../../shared/basics/cache';
import { multiplesOf } from '../../../shared/basics/histogram';
import { nodeLetter } from '../../../shared/basics/ids';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { Chart, ChartData, ChartTable, DrawnFigure, Source } from '../../../shared/figures/plot';
import { shifted } from '../../../shared/figures/svg';
import { rangeInWords, UNKNOWN } from '../../basics/format';
import { roleIn } from '../../state/cluster/bands';
import { NO_FAULTS, testedOnLive } from '../../../shared/pools/setup';
import { FAULT_PATHS } from '../../../shared/settings/columns';
import { testedRows } from '../../../shared/figures/testedRows';
import { bandWords, ROLE_NAMES } from './bandWords';
import { COMMIT_MODES, exportedLines } from './commitLines';
import { historySvg } from './historySvg';
import type { Outage } from '../../state/cluster/outages';
import { withCsvMarker } from './markWords';
import { outageLabels } from './outageWords';
import { bandAt, commitsAt } from './readings';
import type { Episode, Scene } from './scene';
import { secondsAgo } from './timeAxis';

export const TITLE = 'Terms and commits';
/** Layout of an exported image, px. */
const EXPORT = { height: 320, margin: 16 };
/** Interval between the table's rows while nothing happens, ms. */
const ROW_EVERY_MS = 5000;
/** Most nodes of a partition's side that the CSV lists in the label of an outage. */
const MOST_LISTED_IN_OUTAGE = 6;

/** Returns the scene as a chart that can be exported and shown as a table. */
export function historyChart(scene: Scene): Chart<DrawnFigure> {
  const { label } = COMMIT_MODES[scene.commitMode];
  return {
    title: TITLE,
    about: `Shaded: no leader.${scene.termsMode === 'lanes' ? ' Solid: leader. Pale: follower. Outlined: candidate.' : ''} The settings are those at the right end.`,
    sources: () => scene.episodes.slice(-1).map((episode) => sourceOf(episode)),
    description: `The role and term of each node, above the ${label}.`,
    draw(width) {
      const { body } = historySvg(scene, width - 2 * EXPORT.margin, EXPORT.height);
      return { width, height: EXPORT.height + EXPORT.margin, body: [shifted(EXPORT.margin, 4, body)] };
    },
    data: () => dataOf(scene),
    table: () => tableOf(scene),
  };
}

/** Returns an episode's source under the given settings. Its faults come and go, and are among its events. */
function sourceOf({ section: { cluster } }: Episode, settings = cluster.settings): Source {
  const { experiment, unknownSettings = [] } = testedOnLive({
    settings,
    system: cluster.system,
    own: NO_FAULTS,
  });
  return { experiment, unknownSettings: [...unknownSettings, ...FAULT_PATHS] };
}

function clusterName({ section }: Episode): string {
  return section.measured === null
    ? 'live'
    : `measured ${section.measured.serial}, ${rangeInWords(section.cluster.settings)}`;
}

/** Lists each change of a node's role or term, each outage and event, and the points of the commit panel's lines. */
function dataOf({ episodes, commitMode }: Scene): ChartData {
  const rows = episodes.flatMap((episode) => {
    const { section, fromMs, toMs, nowMs } = episode;
    const seconds = (atMs: number) => Math.round(atMs - nowMs) / 1000;
    const spans = [...section.nodes.values()].flatMap(({ lane }) => lane.spans(fromMs, toMs));
    const timed = [
      ...spans.map((span) => {
        const { node, term, fromMs: atMs } = span;
        const band = bandAt(episode, node, atMs);
        const isSummedUp = band?.role === 'changing' || band?.term !== band?.lastTerm;
        const role = isSummedUp ? roleIn(span) : band?.role;
        return { atMs, cells: [nodeLetter(node), role ? ROLE_NAMES[role] : null, term, null, null] };
      }),
      ...eventsOf(episode, true, withCsvMarker).map(({ atMs, words }) => ({
        atMs,
        cells: [null, null, null, null, words],
      })),
      ...exportedLines(commitMode, episode).flatMap(({ name = '', points }) =>
        points.map(({ x, y }) => ({
          atMs: toMs + x * 1000,
          cells: [name, null, null, Number.isNaN(y) ? null : y, null],
        })),
      ),
    ];
    const sources = new Map<ClusterSettings, Source>();
    const sourceAt = (atMs: number): Source => {
      const settings = section.settingsAt(atMs);
      return cached(sources, settings, () => sourceOf(episode, settings));
    };
    return timed
      .sort((a, b) => a.atMs - b.atMs)
      .map(({ atMs, cells }) => ({
        fields: [clusterName(episode), seconds(atMs), ...cells],
        tested: sourceAt(atMs),
      }));
  });
  const { column } = COMMIT_MODES[commitMode];
  return {
    columns: {
      cluster: String,
      relative_time_s: secondsAgo,
      line: String,
      role: String,
      term: String,
      [column]: String,
      event: String,
    },
    ...testedRows(rows),
  };
}

/** Builds a table of the nodes' states, newest first: at each event, after each election, and at round times. */
function tableOf({ episodes, nodes, commitMode, isTimed }: Scene): ChartTable {
  const rows = episodes.flatMap((episode) => {
    const { section, fromMs, toMs, nowMs, outages } = episode;
    const round = multiplesOf(ROW_EVERY_MS, nowMs - toMs, nowMs - fromMs).map((agoMs) => ({
      atMs: nowMs - agoMs,
      words: '',
    }));
    const elected = outages.flatMap(({ winner, toMs: atMs }) =>
      winner ? [{ atMs, words: `${nodeLetter(winner.node)} elected` }] : [],
    );
    return [...eventsOf(episode, isTimed), ...elected, ...round]
      .sort((a, b) => a.atMs - b.atMs)
      .map(({ atMs, words }) => [
        secondsAgo((atMs - nowMs) / 1000),
        [section.measured && 'measured cluster', words].filter(Boolean).join(': '),
        ...nodes.map((node) => {
          const band = bandAt(episode, node, atMs);
          return band === undefined ? UNKNOWN : bandWords(band);
        }),
        commitsAt(section, commitMode, atMs),
      ]);
  });
  return {
    head: ['time', 'event', ...nodes.map((node) => nodeLetter(node)), COMMIT_MODES[commitMode].label],
    rows: rows.reverse(),
  };
}

function eventsOf(
  { section, outages, fromMs }: Episode,
  isTimed: boolean,
  relabel: typeof withCsvMarker = (event) => event,
): { atMs: number; words: string }[] {
  const causes = new Set(outages.map(({ cause }) => cause));
  const causeOf = ({ cause }: Outage) =>
    cause === null || cause === 'start' ? cause : relabel(cause, MOST_LISTED_IN_OUTAGE);
  return [
    ...outages.map((outage) => ({
      atMs: Math.max(fromMs, outage.fromMs),
      words: outageLabels({ ...outage, cause: causeOf(outage) }, isTimed)[0] ?? '',
    })),
    ...section.marks
      .filter((event) => event.atMs >= fromMs && !causes.has(event))
      .map((event) => ({ atMs: event.atMs, words: relabel(event).marker ?? '' })),
  ];
}
