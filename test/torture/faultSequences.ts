import type { NodeId } from '../../src/shared/basics/ids';
import { pick } from './pick';
import { timingFrom, type Subject } from './virtualFaults';
import type { VirtualServer } from './virtualServer';

/**
 * Faults in orders that independent draws hardly ever give. Each begins in a healthy cluster and checks nothing itself: the
 * checks are the same as after any other fault.
 */
type FaultSequence = (subject: Subject, leader: VirtualServer) => Promise<void>;

/** The followers get a shorter lease, or none, before or after they lose their leader. They may restart. */
const retuneWithoutLeader: FaultSequence = async ({ world, timing, random }, leader) => {
  const followers = world.servers.filter((id) => id !== leader.id);
  const shorter = timingFrom(timing, 100, random() < 0.5);
  const retuneFollowers = (): void => {
    for (const id of followers) world.retune(id, shorter);
  };
  for (const id of world.servers) world.retune(id, timingFrom(timing, 1000, true));
  if (random() < 0.7) retuneFollowers();
  await world.runFor(120);
  world.isolate(leader.id);
  retuneFollowers();
  if (random() < 0.5) {
    for (const id of followers) {
      world.cutPower(id, 0);
      world.start(id);
    }
  }
  await world.runFor(1200);
};

/** A server is added while the leader has no majority, and goes down before the majority is back. */
const loseNewcomer: FaultSequence = async ({ world, clients, timing, random }, leader) => {
  world.retune(leader.id, { ...timing, checkQuorum: false });
  const others = world.servers.filter((id) => id !== leader.id);
  const outsiders = others.filter((id) => !leader.configuration.voters.includes(id));
  const newcomer = outsiders.length > 0 ? pick(outsiders, random) : anyVoter(leader, random);
  leader.changeServers({ type: 'remove', server: newcomer });
  for (const client of clients) client.rest(2200);
  await world.runFor(600);
  for (const id of others) if (id !== newcomer) world.cutPower(id, 0);
  world.start(newcomer);
  leader.changeServers({ type: 'add', server: newcomer });
  await world.runFor(300);
  world.cutPower(newcomer, 0);
  await world.runFor(1100);
  for (const id of others) if (id !== newcomer) world.start(id);
  await world.runFor(200);
};

/** The server that was to take over is removed before it is told so. */
const removeSuccessor: FaultSequence = async ({ world, random }, leader) => {
  const successor = anyVoter(leader, random);
  world.hold('TimeoutNow');
  leader.transferTo(successor);
  await world.runFor(200);
  world.at(leader.id)?.changeServers({ type: 'remove', server: successor });
  await world.runFor(random() * 200);
};

/** A follower misses several compactions, and may go down again while it gets the snapshot. */
const leaveBehind: FaultSequence = async ({ world, random }, leader) => {
  const follower = anyVoter(leader, random);
  world.cutPower(follower, 0);
  await world.runFor(600);
  world.hold('InstallSnapshot');
  world.start(follower);
  await world.runFor(100);
  world.cutPower(follower, 0);
  await world.runFor(random() * 600);
};

export const FAULT_SEQUENCES = [retuneWithoutLeader, loseNewcomer, removeSuccessor, leaveBehind];

/** Another than the leader, if there is one. */
function anyVoter({ id, configuration }: VirtualServer, random: Subject['random']): NodeId {
  const others = configuration.voters.filter((voter) => voter !== id);
  return others.length === 0 ? id : pick(others, random);
}
