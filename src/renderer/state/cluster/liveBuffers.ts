import { Stretch } from '../../../shared/basics/stretch';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { FollowedCluster, LabFrame } from '../../../shared/contract/contract';
import { LabClock, shownNowMs } from './clock';
import { MessagesInFlight, type MessagesToDraw } from './messagesInFlight';
import { Section, shownStretches } from './section';

/** Non-reactive samples and messages from which the live charts and the cluster diagram are drawn. */
export interface LiveSamples extends Pick<LiveBuffers, 'clock' | 'sections' | 'nowMs'> {
  readonly messages: MessagesToDraw;
}

/** The recent history of the live cluster and of the measured clusters that the window followed, fed by frames. */
export class LiveBuffers {
  readonly clock = new LabClock();
  readonly messages = new MessagesInFlight();
  /** One section for each period in which one cluster was shown, oldest first. */
  sections: readonly Section[] = [];
  /** Lab time of the newest frame, ms. */
  nowMs = 0;

  /** Whether the live cluster has stopped since the last of its frames. */
  #ended = false;

  /** Appends the samples of a frame. @param localMs `performance.now()` when the frame arrived */
  take(frame: LabFrame, localMs: number): void {
    const { nowMs, followed, facts, missed } = frame;
    // A clock that runs backwards belongs to another lab.
    if (nowMs < this.nowMs) this.sections = [];
    this.nowMs = nowMs;
    this.clock.heard(frame, localMs);
    if (frame.cluster === null) this.#ended = true;
    const cluster = followed?.cluster ?? frame.cluster;
    if (cluster === null) return;
    const section = this.#sectionFor(cluster, followed);
    section.take(
      { nowMs: shownNowMs(frame), cluster, facts, missed, events: followed?.faults ?? frame.events },
      frame.messages,
      frame.traceEvery,
    );
    this.messages.add(frame.messages, shownNowMs(frame));
  }

  /** Returns a copy of all samples that later frames do not change. The clock is shared, not copied. */
  copy(): LiveSamples {
    return {
      clock: this.clock,
      messages: this.messages.copy(),
      sections: this.sections.map((section, i, { length }) => (i === length - 1 ? section.copy() : section)),
      nowMs: this.nowMs,
    };
  }

  /** Returns the cluster's section, starting one if necessary. @param followed undefined for the live cluster */
  #sectionFor(cluster: ClusterSnapshot, followed: FollowedCluster | undefined): Section {
    const serial = followed?.serial;
    const last = this.sections.at(-1);
    const isReplaced =
      serial === undefined && (this.#ended || (last?.measured === null && isAnother(last.cluster, cluster)));
    if (serial === undefined) this.#ended = false;
    if (last !== undefined && last.measured?.serial === serial && !isReplaced) return last;

    const kept = shownStretches(this.sections).map(({ section }) => section);
    // A new live cluster drops its predecessor's history, but not a measurement that has only just ended.
    const from = isReplaced ? kept.findLastIndex(({ measured }) => measured === null) + 1 : 0;
    const measured = serial === undefined ? null : { serial, sinceMs: last?.measured?.sinceMs ?? this.nowMs };
    const stretch = new Stretch(followed?.stretch ?? 1);
    const section = new Section(cluster, measured, stretch.clusterMs(this.nowMs), stretch);
    this.sections = [...kept.slice(from), section];
    this.messages.clear();
    return section;
  }
}

/**
 * Whether a snapshot is of another cluster than the one before it, which a window with few frames may not have seen
 * stop. Membership changes by one node at a time, and a restart of all nodes keeps their term.
 */
function isAnother(before: ClusterSnapshot, now: ClusterSnapshot): boolean {
  if (Math.abs(now.nodes.length - before.nodes.length) > 1) return true;
  return now.term < before.term && now.nodes.every(({ pid }, i) => pid !== before.nodes[i]?.pid);
}
