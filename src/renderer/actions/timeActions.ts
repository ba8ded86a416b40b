import {
  ChevronLeft,
  ChevronRight,
  ChevronsLeft,
  ChevronsRight,
  History,
  Pause,
  Snail,
  Split,
} from '@lucide/vue';
import { SLOW_MOTIONS } from '../../shared/cluster/slowMotion';
import { whyNotDone } from '../../shared/systems/support';
import { useLabStore } from '../state/cluster/labStore';
import { useMomentStore } from '../state/cluster/momentStore';
import { useMeasurementStore } from '../state/measurement/measurementStore';
import { useSubjectStore } from '../state/subject/subjectStore';
import { useTimelineStore } from '../state/timeline/timelineStore';
import type { LabAction } from './action';
import { useSplitVoteStore } from './splitVoteStore';

export function timeActions() {
  const lab = useLabStore();
  const moment = useMomentStore();
  const measurement = useMeasurementStore();
  const subject = useSubjectStore();
  const splitVotes = useSplitVoteStore();

  const nothingBefore = (): string | null =>
    noCluster() ?? (lab.viewPaused && moment.isFirst ? 'There is no earlier history.' : null);
  const nothingAfter = (): string | null =>
    lab.viewPaused && !moment.isLast ? null : 'This is the latest moment.';
  const noCluster = (): string | null => (lab.running === null ? lab.whyNoCluster : null);
  const notSlower = (): string | null =>
    noCluster() ??
    whyNotDone('slowMotion', lab.running?.system) ??
    (measurement.running ? 'A measurement is running.' : null);
  const isSlow = (): boolean => (lab.running?.slowdown ?? 1) > 1;

  return {
    pauseView: {
      id: 'pauseView',
      title: 'Pause view',
      about: 'Pauses the window, so that you can step through recent messages. The cluster keeps running.',
      group: 'View',
      keys: ['space'],
      icon: Pause,
      blocked: () => null,
      run: () => {
        if (moment.playing) moment.halt();
        else lab.pauseView();
      },
    },
    stepBack: {
      id: 'stepBack',
      title: 'Previous message',
      about: 'Shows the previous message, and each node as it was then. “<” skips heartbeats and entries.',
      group: 'View',
      keys: [','],
      repeats: true,
      icon: ChevronLeft,
      blocked: nothingBefore,
      run: () => {
        moment.move(-1);
      },
    },
    stepForward: {
      id: 'stepForward',
      title: 'Next message',
      about: 'Shows the next message, and each node as it was then. “>” skips heartbeats and entries.',
      group: 'View',
      keys: ['.'],
      repeats: true,
      icon: ChevronRight,
      blocked: nothingAfter,
      run: () => {
        moment.move(1);
      },
    },
    skipBack: {
      id: 'skipBack',
      title: 'Previous event',
      about: 'Goes back to the previous vote or role change.',
      group: 'View',
      keys: ['<'],
      repeats: true,
      icon: ChevronsLeft,
      blocked: nothingBefore,
      run: () => {
        moment.skip(-1);
      },
    },
    skipForward: {
      id: 'skipForward',
      title: 'Next event',
      about: 'Goes to the next vote or role change.',
      group: 'View',
      keys: ['>'],
      repeats: true,
      icon: ChevronsRight,
      blocked: nothingAfter,
      run: () => {
        moment.skip(1);
      },
    },
    replayElection: {
      id: 'replayElection',
      title: 'Replay the last election',
      about: 'Replays it slowly, from the first timeout until it is won or the last vote arrives.',
      group: 'View',
      keys: ['v'],
      icon: History,
      blocked: () =>
        noCluster() ?? (moment.hasElection() ? null : 'There was no election in the last minute.'),
      run: () => {
        moment.replay();
      },
    },
    splitVoteTimeline: {
      id: 'splitVoteTimeline',
      title: 'Show a split vote',
      about: 'Opens the timeline of a trial on screen that had a split vote.',
      group: 'Measure',
      keys: [],
      icon: Split,
      blocked: () => {
        const shown = subject.onScreen;
        if (shown.type !== 'run')
          return shown.type === 'none' ? shown.why : 'Open a single run or cell first.';
        if (shown.run.state === 'running') return 'A measurement is running.';
        return splitVotes.choice === null ? 'No trial with a saved timeline had a split vote.' : null;
      },
      run: () => void (splitVotes.choice && useTimelineStore().open(splitVotes.choice)),
    },
    slowMotion: {
      id: 'slowMotion',
      title: 'Slow motion',
      about: `Makes timeouts, heartbeats, links, disks and clients ${SLOW_MOTIONS[0]} times slower, so that you can follow single messages. Press again for full speed.`,
      group: 'View',
      keys: ['z'],
      icon: Snail,
      blocked: notSlower,
      run: () => void lab.act({ type: 'slowMotion', times: isSlow() ? null : SLOW_MOTIONS[0] }),
    },
    slowerMotion: {
      id: 'slowerMotion',
      title: `Slow motion, ${SLOW_MOTIONS[1]} ×`,
      about: `Makes everything ${SLOW_MOTIONS[1]} times slower.`,
      group: 'View',
      keys: [],
      icon: Snail,
      blocked: notSlower,
      run: () => void lab.act({ type: 'slowMotion', times: SLOW_MOTIONS[1] }),
    },
  } satisfies Record<string, LabAction>;
}
