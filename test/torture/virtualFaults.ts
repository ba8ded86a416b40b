import type { NodeId } from '../../src/shared/basics/ids';
import type { Timing } from '../../src/shared/cluster/settings';
import type { MessageType } from '../../src/node/raft/types';
import type { Random } from '../../src/node/random';
import { pick } from './pick';
import type { VirtualClient } from './virtualClient';
import { FAIR, type VirtualWorld } from './virtualWorld';

/** A cluster under test. */
export interface Subject {
  readonly world: VirtualWorld;
  readonly clients: readonly VirtualClient[];
  /** What all servers have while there are no faults. */
  readonly timing: Timing;
  readonly random: Random;
}

/** For this long faults come and go, ms of virtual time. */
const FAULTY_MS = 15_000;
const MESSAGE_TYPES: readonly MessageType[] = [
  'RequestVote',
  'RequestVoteReply',
  'InstallSnapshot',
  'InstallSnapshotReply',
  'TimeoutNow',
];

/** The usual timing with timeouts from `minMs` on, with leases of that length or without any. */
export function timingFrom({ preVote, checkQuorum }: Timing, minMs: number, hasLeases: boolean): Timing {
  const range = { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: 2 * minMs };
  return { ...range, heartbeatMs: 50, preVote, checkQuorum, ...(hasLeases && { leaseMs: minMs }) };
}

function anyTiming({ timing, random }: Subject): Timing {
  const switches = { ...timing, preVote: random() < 0.5, checkQuorum: random() < 0.5 };
  const cluster = timingFrom(switches, pick([100, 150, 400, 1000], random), random() < 0.7);
  return random() < 0.2 ? { ...cluster, electionTimeoutMinMs: 70, electionTimeoutMaxMs: 140 } : cluster;
}

export async function randomFaults(subject: Subject): Promise<void> {
  const { world, random } = subject;
  for (const id of world.servers) world.start(id);
  for (const untilMs = world.nowMs + FAULTY_MS; world.nowMs < untilMs;) {
    disturb(subject);
    await world.runFor(random() * 400);
  }
}

/** Begins or ends one fault. */
function disturb(subject: Subject): void {
  const { world, random } = subject;
  const { servers } = world;
  const any = (): NodeId => pick(servers, random);
  const leader = servers.find((id) => world.at(id)?.leads) ?? any();
  const faults: readonly (() => void)[] = [
    () => {
      world.cutPower(random() < 0.5 ? leader : any(), Math.floor(random() * 4));
    },
    () => {
      for (const id of servers) if (random() < 0.3) world.cutPower(id, Math.floor(random() * 4));
    },
    () => {
      for (const id of servers) if (random() < 0.7) world.start(id);
    },
    () => {
      world.start(any());
    },
    () => {
      world.pause(random() < 0.5 ? leader : any());
    },
    () => {
      for (const id of servers) world.resume(id);
    },
    () => {
      world.cut(leader, any());
    },
    () => {
      world.isolate(random() < 0.5 ? leader : any());
    },
    () => {
      world.heal();
    },
    () => {
      world.heal();
      world.release();
    },
    () => {
      world.hold(pick(MESSAGE_TYPES, random));
    },
    () => {
      world.weather = {
        loss: random() < 0.5 ? 0 : random() * 0.3,
        duplicate: random() < 0.5 ? 0 : random() * 0.5,
        delayMs: pick([1, 10, 60, 200], random),
        writeMs: pick([0.1, 5, 50], random),
      };
    },
    () => {
      world.weather = FAIR;
    },
    () => {
      const timing = anyTiming(subject);
      for (const id of servers) if (random() < 0.7) world.retune(id, timing);
    },
    () => {
      const id = any();
      world.conduct.toldToCampaign(id);
      world.at(id)?.campaign();
    },
    () => {
      world.at(any())?.transferTo(any());
    },
    () => {
      world.at(leader)?.changeServers({ type: 'add', server: any() });
    },
    () => {
      world.at(leader)?.changeServers({ type: 'remove', server: any() });
    },
  ];
  pick(faults, random)();
}
