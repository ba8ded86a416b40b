import type { NodeId } from '../../../shared/basics/ids';
import type { Stretch as ClockStretch } from '../../../shared/basics/stretch';
import { votersOf, type ClusterSnapshot, type NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { MessageTrace } from '../../../shared/cluster/control/toLab';
import type { StampedFact } from '../../../shared/cluster/facts';
import type { LabEvent } from '../../../shared/cluster/labEvent';
import { followersOf } from '../../../shared/cluster/recovery';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { LaneLog } from './laneLog';
import { updateLane, type ClusterNews } from './laneUpdates';
import type { Failover } from './outages';
import { settledPartOf, type Settled } from './outline';
import { Series } from './series';
import { SplitVotes } from '../../../shared/cluster/splitVotes';

export const SHOWN_MS = 60_000;
/** Length of a fast measurement's end that is shown. More trials than fit into this time could not be told apart. */
export const MEASURED_SHOWN_MS = 6000;
/** Capacity of each series: twice the frames of the time shown. */
const SAMPLES = { live: 3600, measured: 360 };
/** Time kept before the part that is shown, so that an election at the edge keeps its cause, ms. */
const SPARE_MS = 5000;
const FORGET_EVERY_MS = 1000;
const MOST_MESSAGES = 40_000;
const MOST_FACTS = 20_000;

export interface NodeSeries {
  readonly term: Series;
  readonly commit: Series;
}

export interface NodeRecord extends NodeSeries {
  readonly lane: LaneLog;
}

/**
 * Values of the whole cluster. `p50Ms` and `p99Ms` are the snapshot's `commitLatencyMs`, and `medianMs` and `longestMs` its
 * `commitWait`. One in `traceEvery` messages was traced.
 */
type ClusterSeries = Readonly<
  Record<
    | 'highestCommit'
    | 'commitsPerSecond'
    | 'p50Ms'
    | 'p99Ms'
    | 'medianMs'
    | 'longestMs'
    | 'slowdown'
    | 'traceEvery',
    Series
  >
>;

function clusterSeries(make: (name: keyof ClusterSeries) => Series): ClusterSeries {
  return {
    highestCommit: make('highestCommit'),
    commitsPerSecond: make('commitsPerSecond'),
    p50Ms: make('p50Ms'),
    p99Ms: make('p99Ms'),
    medianMs: make('medianMs'),
    longestMs: make('longestMs'),
    slowdown: make('slowdown'),
    traceEvery: make('traceEvery'),
  };
}

/** Identifies one of a fast measurement's clusters. */
export interface Measured {
  readonly serial: number;
  /** Lab time at which the window began to follow the measurement, ms. */
  readonly sinceMs: number;
}

/** The recent history of one cluster on its own clock, for a period in which the window showed it without a break. */
export class Section {
  /** Time from which the history is known, ms. */
  fromMs: number;
  toMs: number;
  readonly nodes = new Map<NodeId, NodeRecord>();
  series: ClusterSeries;
  /** Events that have a marker, such as faults and changes of settings. */
  marks: LabEvent[] = [];
  /** The settings that changes replaced, oldest first, each with the time of its change. */
  formerSettings: { readonly atMs: number; readonly settings: ClusterSettings }[] = [];
  /** Events of the elections that the lab has timed from a fault. */
  failovers: Failover[] = [];
  splitVotes = new SplitVotes();
  settled: Settled | null = null;
  /** The newest facts, for the timelines of elections. The plot does not read them. */
  facts: StampedFact[] = [];
  /** Time until which facts were dropped because they were too many, ms. */
  factsDroppedMs = -Infinity;
  messages: MessageTrace[] = [];
  #lastSequence = -Infinity;

  /** @param measured null for the live cluster */
  constructor(
    public cluster: ClusterSnapshot,
    readonly measured: Measured | null,
    nowMs: number,
    readonly stretch: ClockStretch,
  ) {
    this.fromMs = nowMs;
    this.toMs = nowMs;
    this.series = clusterSeries(() => this.#series());
  }

  /** Records a frame. Events that are repeated or precede the section are ignored. */
  take(told: ClusterNews, messages: readonly MessageTrace[], traceEvery: number): void {
    const { nowMs, cluster } = told;
    const fresh = told.events.filter(
      ({ sequence, atMs }) => sequence > this.#lastSequence && atMs >= this.fromMs,
    );
    const events = fresh.filter(({ marker }) => marker !== null);
    this.#lastSequence = fresh.at(-1)?.sequence ?? this.#lastSequence;
    this.failovers.push(...fresh.filter(({ failover }) => failover !== undefined));
    if (cluster.term < this.cluster.term) this.splitVotes.restartTerms();
    const retune = fresh.find(({ kind }) => kind === 'retune');
    if (retune !== undefined)
      this.formerSettings.push({ atMs: retune.atMs, settings: this.cluster.settings });
    this.cluster = cluster;
    this.toMs = nowMs;
    for (const event of events) {
      if (continues(this.marks.at(-1), event)) this.marks.pop();
      this.marks.push(event);
    }
    this.#takeFacts(told);
    this.#noteRecovery();
    this.messages.push(...messages);
    this.series.traceEvery.change(nowMs, traceEvery);

    const news = { ...told, events };
    for (const node of cluster.nodes) this.#takeNode(node, news);
    for (const [id, { lane, term, commit }] of this.nodes) {
      if (cluster.nodes.some((node) => node.id === id)) continue;
      lane.note(nowMs, null);
      for (const series of [term, commit]) series.pause(nowMs);
    }
    const { highestCommit, commitsPerSecond, p50Ms, p99Ms, medianMs, longestMs, slowdown } = this.series;
    const commits = cluster.nodes.map(({ commitIndex }) => commitIndex);
    highestCommit.change(nowMs, Math.max(highestCommit.lastValue ?? 0, ...commits));
    commitsPerSecond.change(nowMs, cluster.commitsPerSecond);
    p50Ms.change(nowMs, cluster.commitLatencyMs?.p50 ?? NaN);
    p99Ms.change(nowMs, cluster.commitLatencyMs?.p99 ?? NaN);
    medianMs.change(nowMs, cluster.commitWait?.medianMs ?? NaN);
    longestMs.change(nowMs, cluster.commitWait?.longestMs ?? NaN);
    slowdown.change(nowMs, cluster.slowdown);

    const keptFromMs = nowMs - (this.measured === null ? SHOWN_MS : MEASURED_SHOWN_MS) - SPARE_MS;
    if (keptFromMs >= this.fromMs + FORGET_EVERY_MS) this.#forgetBefore(keptFromMs);
    this.settled = settledPartOf(this);
  }

  settingsAt(ms: number): ClusterSettings {
    return (this.formerSettings.find(({ atMs }) => ms < atMs) ?? this.cluster).settings;
  }

  /** Returns a copy that later frames do not change. */
  copy(): Section {
    const copy = new Section(this.cluster, this.measured, this.fromMs, this.stretch);
    copy.toMs = this.toMs;
    copy.series = clusterSeries((name) => this.series[name].copy());
    for (const [id, { lane, term, commit }] of this.nodes)
      copy.nodes.set(id, { lane: lane.copy(), term: term.copy(), commit: commit.copy() });
    copy.marks = [...this.marks];
    copy.formerSettings = [...this.formerSettings];
    copy.failovers = [...this.failovers];
    copy.splitVotes = this.splitVotes.copy();
    copy.settled = this.settled;
    copy.factsDroppedMs = this.factsDroppedMs;
    copy.facts = [...this.facts];
    copy.messages = [...this.messages];
    return copy;
  }

  #takeFacts({ facts, missed, cluster }: ClusterNews): void {
    const voters = votersOf(cluster).length;
    if (missed !== undefined) this.splitVotes.miss(missed);
    for (const fact of facts) this.splitVotes.add(fact, voters);
    this.facts.push(...facts);
    for (const { atMs } of this.facts.splice(0, this.facts.length - MOST_FACTS))
      this.factsDroppedMs = Math.max(this.factsDroppedMs, atMs);
  }

  #noteRecovery(): void {
    const last = this.failovers.at(-1);
    if (last?.failover === undefined || last.recoveredMs !== undefined) return;
    const { leader, term, faultMs } = last.failover;
    const heard = this.facts.filter(
      ({ atMs, fact }) => atMs >= faultMs && fact.type === 'leaderRecognised' && fact.term >= term,
    );
    const heardMs = followersOf(this.cluster, leader).map(
      (id) => heard.find(({ node }) => node === id)?.atMs ?? Infinity,
    );
    const recoveredMs = Math.max(last.atMs, ...heardMs);
    if (recoveredMs < Infinity) this.failovers = this.failovers.with(-1, { ...last, recoveredMs });
  }

  #takeNode(node: NodeSnapshot, news: ClusterNews): void {
    const record = this.nodes.get(node.id) ?? {
      lane: new LaneLog(node.id),
      term: this.#series(),
      commit: this.#series(),
    };
    this.nodes.set(node.id, record);
    const { lane, term, commit } = record;
    updateLane(lane, node, news);
    // A crashed or starting node has no term or commit index, so its series get a gap.
    if (node.process === 'crashed' || node.process === 'starting') {
      for (const series of [term, commit]) series.pause(news.nowMs);
      return;
    }
    term.change(news.nowMs, node.currentTerm);
    // Skip a commit index of 0 after a restart: the node has not yet learned the index from the leader.
    if (node.commitIndex > 0 || (commit.lastValue ?? 0) === 0) commit.change(news.nowMs, node.commitIndex);
  }

  #forgetBefore(ms: number): void {
    const isKept = ({ atMs }: { readonly atMs: number }): boolean => atMs >= ms;
    this.fromMs = ms;
    this.marks = this.marks.filter(isKept);
    this.formerSettings = this.formerSettings.filter(isKept);
    this.failovers = this.failovers.filter(isKept);
    this.facts = this.facts.filter(isKept);
    this.splitVotes.forgetBefore(ms);
    this.messages = this.messages.slice(-MOST_MESSAGES).filter(isKept);
    for (const { lane } of this.nodes.values()) lane.forgetBefore(ms);
  }

  #series(): Series {
    return new Series(this.measured === null ? SAMPLES.live : SAMPLES.measured);
  }
}

/** The part of a section that is shown. */
export interface Stretch {
  readonly section: Section;
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * Selects the newest minute of history, oldest first. Only the end of each fast measurement counts, so that a
 * measurement does not push out what happened before it.
 */
export function shownStretches(sections: readonly Section[]): readonly Stretch[] {
  const stretches: Stretch[] = [];
  const measuredMs = new Map<number, number>();
  let leftMs = SHOWN_MS;
  for (const section of sections.toReversed()) {
    const { measured, toMs } = section;
    const usedMs = measured === null ? 0 : (measuredMs.get(measured.sinceMs) ?? 0);
    const roomMs = Math.min(leftMs, measured === null ? Infinity : MEASURED_SHOWN_MS - usedMs);
    if (roomMs < 1) continue;
    const lengthMs = Math.min(roomMs, toMs - section.fromMs);
    if (measured !== null) measuredMs.set(measured.sinceMs, usedMs + lengthMs);
    leftMs -= lengthMs;
    stretches.unshift({ section, fromMs: toMs - lengthMs, toMs });
  }
  return stretches;
}

/** Changes of one setting that are at most this far apart count as one, such as the steps of an arrow key, ms. */
const ONE_CHANGE_MS = 1500;

function continues(last: LabEvent | undefined, next: LabEvent): boolean {
  if (last?.kind !== 'retune' || next.kind !== 'retune') return false;
  const settingOf = ({ marker }: LabEvent) => /^(\D+)\d/.exec(marker ?? '')?.[1] ?? marker;
  return next.atMs - last.atMs <= ONE_CHANGE_MS && settingOf(last) === settingOf(next);
}
