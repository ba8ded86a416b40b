import { LiveBuffers } from '../../../src/renderer/state/cluster/liveBuffers';
import { bandWords } from '../../../src/renderer/widgets/history/bandWords';
import { outageLabels } from '../../../src/renderer/widgets/history/outageWords';
import { sceneOf, type SceneOptions } from '../../../src/renderer/widgets/history/scene';
import { nodeLetter } from '../../../src/shared/basics/ids';
import { partitionInWords } from '../../../src/shared/cluster/partition';
import type { ClusterSnapshot, NodeSnapshot } from '../../../src/shared/cluster/clusterSnapshot';
import type { Fact, Role, StampedFact } from '../../../src/shared/cluster/facts';
import type { LabEvent } from '../../../src/shared/cluster/labEvent';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import type { LabFrame } from '../../../src/shared/contract/contract';
import { FakeCluster } from '../fakeCluster';

const FRAME_MS = 100;

/** A cluster whose history a test dictates. At first A leads term 1. Changes happen at `nowMs`, between frames. */
export class Script {
  nowMs: number;
  cluster: ClusterSnapshot;
  messages: LabFrame['messages'][number][] = [];
  missed: LabFrame['missed'];
  #facts: StampedFact[] = [];
  #events: LabEvent[] = [];
  #sequence = 0;

  /** @param serial set for a measured cluster */
  constructor(
    nodes = 5,
    readonly buffers = new LiveBuffers(),
    readonly serial?: number,
  ) {
    this.nowMs = buffers.nowMs;
    this.cluster = new FakeCluster({ ...FIRST_SETTINGS, nodes }, 1, 0).snapshot();
    for (const { id } of this.cluster.nodes)
      this.set(id, { process: 'running', role: id === 1 ? 'leader' : 'follower', currentTerm: 1 });
    this.#tell();
  }

  /** Lets time pass, with a frame at each multiple of 100 ms. */
  until(ms: number): this {
    for (let next = (Math.floor(this.nowMs / FRAME_MS) + 1) * FRAME_MS; next <= ms; next += FRAME_MS) {
      this.nowMs = next;
      this.#tell();
    }
    this.nowMs = ms;
    return this;
  }

  /** Changes a node's snapshot without reporting a fact. */
  set(id: number, change: Partial<NodeSnapshot>): this {
    const nodes = this.cluster.nodes.map((node) => (node.id === id ? { ...node, ...change } : node));
    this.cluster = { ...this.cluster, nodes };
    return this;
  }

  become(id: number, role: Role, term: number): this {
    const reason = role === 'leader' ? 'electionWon' : role === 'follower' ? 'higherTerm' : 'electionTimeout';
    return this.fact(id, { type: 'roleChanged', role, term, reason }).set(id, { role, currentTerm: term });
  }

  vote(voter: number, candidate: number, term: number): this {
    const vote = { candidate, term, preVote: false, granted: true, reason: 'granted' } as const;
    return this.become(voter, 'follower', term).fact(voter, { type: 'voteAnswered', ...vote });
  }

  elect(id: number, term: number, voters: number[]): this {
    this.become(id, 'candidate', term);
    for (const voter of voters) this.vote(voter, id, term);
    return this.become(id, 'leader', term);
  }

  commit(ids: number[], commitIndex: number): this {
    for (const id of ids) this.set(id, { commitIndex });
    return this;
  }

  crash(id: number): this {
    return this.fault(`crash ${nodeLetter(id)}`, { node: id, action: 'crash' }).set(id, {
      process: 'crashed',
    });
  }

  restart(id: number): this {
    this.fault(`restart ${nodeLetter(id)}`, { node: id, action: 'restart' });
    return this.set(id, { process: 'running', role: 'follower' });
  }

  partition(side: number[]): this {
    const rest = this.cluster.nodes.map(({ id }) => id).filter((id) => !side.includes(id));
    const cut = (from: number, to: number) => ({ from, to, cut: true, conditions: null });
    this.cluster = {
      ...this.cluster,
      links: side.flatMap((a) => rest.flatMap((b) => [cut(a, b), cut(b, a)])),
    };
    return this.fault(partitionInWords([side, rest]), { partition: [side, rest] });
  }

  heal(): this {
    this.cluster = { ...this.cluster, links: [] };
    return this.fault('heal');
  }

  fact(node: number, fact: Fact): this {
    this.#facts.push({ atMs: this.nowMs, node, fact });
    return this;
  }

  fault(marker: string, more: Partial<LabEvent> = {}): this {
    const sequence = ++this.#sequence;
    this.#events.push({
      sequence,
      atMs: this.nowMs,
      kind: 'fault',
      node: null,
      text: marker,
      marker,
      ...more,
    });
    return this;
  }

  /** Reports the event with which the lab times the election that has just been won. */
  timed(leader: number, term: number, faultMs: number): this {
    return this.fault('', {
      kind: 'election',
      marker: null,
      failover: { cause: 'fault', faultMs, leader, term },
    });
  }

  scene(options: Partial<SceneOptions> = {}) {
    return sceneOf(this.buffers, { termsMode: 'lanes', commitMode: 'index', isTimed: true, ...options });
  }

  /** The bands of a node in the newest episode, as "start: words". */
  lane(id: number): string[] {
    const { bands } = this.scene().episodes.at(-1)!;
    return bands.filter(({ node }) => node === id).map((band) => `${band.fromMs}: ${bandWords(band)}`);
  }

  outages(isTimed = true): string[] {
    return this.scene().episodes.flatMap(({ outages }) =>
      outages.map((one) => outageLabels(one, isTimed)[0]!),
    );
  }

  #tell(): void {
    const { nowMs, cluster, serial, messages, missed } = this;
    const frame = { nowMs, wallMs: nowMs, cluster, facts: this.#facts, messages, missed, traceEvery: 1 };
    const own =
      serial === undefined
        ? { events: this.#events }
        : { events: [], followed: { serial, cluster, faults: this.#events } };
    this.buffers.take({ ...frame, ...own } as unknown as LabFrame, nowMs);
    this.#facts = [];
    this.messages = [];
    this.missed = undefined;
    if (serial === undefined) this.#events = [];
  }
}

/** A crashes at 1,030 ms. B and C split term 2, and B wins term 3 at 1,500 ms. */
export function splitVote(script = new Script()): Script {
  script.until(1030).crash(1);
  script.until(1210).become(2, 'candidate', 2).become(3, 'candidate', 2);
  script.until(1225).vote(4, 2, 2).vote(5, 3, 2);
  return script.until(1500).elect(2, 3, [3, 4, 5]).until(3000);
}
