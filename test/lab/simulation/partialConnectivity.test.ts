// @module-tag slow
import { expect, it } from 'vitest';
import type { DelayModel } from '../../../src/lab/simulation/delayModel';
import { VirtualCluster } from '../../../src/lab/simulation/virtualCluster';
import { RaftCore } from '../../../src/node/raft/core';
import type { Message } from '../../../src/node/raft/types';
import { seededRandom } from '../../../src/node/random';
import type { NodeId } from '../../../src/shared/basics/ids';
import { TIMING } from '../../node/raft/support';

const SERVERS: readonly NodeId[] = [1, 2, 3, 4, 5];
/** Leads when the links are lost. */
const A = 1;

type Joined = (from: NodeId, to: NodeId) => boolean;

/** The links that are left in partial partitions that no named failure covers, and the outcome in each of `MODES`. */
const TOPOLOGIES: readonly (readonly [string, Joined, readonly string[]])[] = [
  ['A cannot send', (from) => from !== A, ['commits', 'commits', 'commits', 'commits']],
  ['a ring', (from, to) => [1, 4].includes(Math.abs(from - to)), ['churn', 'commits', 'commits', 'commits']],
  [
    'E receives only from D',
    (from, to) => to !== 5 || from === 4,
    ['commits', 'commits', 'commits', 'commits'],
  ],
];

const MODES = [
  { name: 'plain', preVote: false, checkQuorum: false },
  { name: 'PreVote', preVote: true, checkQuorum: false },
  { name: 'CheckQuorum', preVote: false, checkQuorum: true },
  { name: 'both', preVote: true, checkQuorum: true },
] as const;

const SETTLED_MS = 20_000;
const WATCHED_MS = 10_000;

/** A message takes 1 ms, where there is a link. */
class Network implements DelayModel {
  joined: Joined = () => true;

  messageDelayMs({ from, to }: Message): number {
    return this.joined(from, to) ? 1 : Infinity;
  }
  reactionMs(): number {
    return 0;
  }
  persistDelayMs(): number {
    return 0;
  }
  timerLateMs(): number {
    return 0;
  }
}

/** Ten seconds of a cluster that has had 20 s to find a leader. */
function outcome(joined: Joined, mode: (typeof MODES)[number], seed: number): string {
  const network = new Network();
  let elected = 0;
  const cluster = new VirtualCluster(network, {
    fact: ({ fact }) => {
      if (fact.type === 'roleChanged' && fact.role === 'leader') elected += 1;
    },
  });
  const { preVote, checkQuorum } = mode;
  const timing = { ...TIMING, preVote, checkQuorum };
  const cores = SERVERS.map(
    (id) =>
      new RaftCore(
        { id, servers: SERVERS, timing, random: seededRandom(seed, id), maxAppendBytes: 8000 },
        null,
        0,
      ),
  );
  for (const core of cores) cluster.start(core);
  const write = (): void => {
    for (const id of SERVERS) cluster.step(id, { type: 'propose', command: Uint8Array.of(1) });
    cluster.plan(cluster.nowMs + 50, write);
  };
  cluster.plan(1, () => {
    cluster.step(A, { type: 'campaign' });
    write();
  });
  cluster.plan(100, () => {
    network.joined = joined;
  });
  const runUntil = (ms: number): void => {
    while (cluster.nextEventMs < ms) cluster.advance();
  };
  const committed = (): number => Math.max(...cores.map((core) => core.commitIndex));

  runUntil(SETTLED_MS);
  const before = committed();
  elected = 0;
  runUntil(SETTLED_MS + WATCHED_MS);
  if (committed() === before) return 'stalls';
  return elected === 0 ? 'commits' : 'churn';
}

function outcomes(joined: Joined, mode: (typeof MODES)[number]): string {
  return [...new Set([1, 2, 3, 4, 5].map((seed) => outcome(joined, mode, seed)))].join(' or ');
}

it.each(TOPOLOGIES)('PreVote or CheckQuorum keeps a leader that commits: %s', (_, joined, expected) => {
  expect(MODES.map((mode) => outcomes(joined, mode))).toEqual(expected);
});
