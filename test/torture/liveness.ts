import { nodeLetter, type NodeId } from '../../src/shared/basics/ids';
import { isMember } from '../../src/node/raft/configuration';
import { pick } from './pick';
import type { Subject } from './virtualFaults';
import type { VirtualServer } from './virtualServer';
import { FAIR, type VirtualWorld, type Weather } from './virtualWorld';

/** Long enough for late messages to arrive, and for a leader to notice who is down or that it is deposed, ms. */
const NOTICES_WITHIN_MS = 400;
const RECOVERS_WITHIN_MS = 20_000;
/** A follower has caught up when it is at most this far behind its leader, ms. */
const LAG_MS = 200;
const SLOW_LINKS: Weather = { ...FAIR, delayMs: 40 };

/**
 * Under continuing load, a connected majority commits while the other servers stay down, whichever changes of membership
 * the leader is asked for. Then the others start, and catch up, also over slow links.
 *
 * @returns the leader, or what is wrong
 */
export async function checkLiveness(subject: Subject): Promise<VirtualServer | string> {
  const { world, random } = subject;
  await connectMajority(subject);
  let leader = await catchUp(world);
  for (const type of ['remove', 'add'] as const) {
    if (typeof leader === 'string') break;
    const { configuration } = leader;
    const eligible = world.servers.filter((id) => isMember(configuration, id) === (type === 'remove'));
    if (eligible.length === 0) continue;
    leader.changeServers({ type, server: pick(eligible, random) });
    leader = await catchUp(world);
  }
  if (typeof leader === 'string') return leader;
  world.weather = SLOW_LINKS;
  for (const id of world.servers) if (isMember(leader.configuration, id)) world.start(id);
  leader = await catchUp(world);
  world.weather = FAIR;
  return leader;
}

/** Ends all other faults, crashes some servers, and starts only as many as each configuration in use needs for a majority. */
async function connectMajority({ world, clients, timing, random }: Subject): Promise<void> {
  for (const client of clients) client.rest(2 * NOTICES_WITHIN_MS);
  world.weather = FAIR;
  world.release();
  for (const id of world.servers) {
    world.resume(id);
    world.retune(id, timing);
    if (random() < 0.3) world.cutPower(id, 0);
  }
  await world.runFor(NOTICES_WITHIN_MS);
  world.heal();
  for (let down = neededVoters(world); down.length > 0; down = neededVoters(world))
    world.start(pick(down, random));
  await world.runFor(NOTICES_WITHIN_MS);
}

/** The voters that are down, of each configuration that a running server uses and that has no majority. */
function neededVoters(world: VirtualWorld): NodeId[] {
  const downOf = (servers: readonly NodeId[]): NodeId[] => servers.filter((id) => world.at(id) === null);
  const inUse = world.running
    .map(({ configuration }) => configuration.voters)
    .filter(({ length }) => length > 0);
  if (inUse.length === 0) return downOf(world.servers);
  return inUse.flatMap((voters) => (downOf(voters).length >= voters.length / 2 ? downOf(voters) : []));
}

/** Waits until a leader commits and all running members keep up with it. @returns that leader, or what is wrong */
async function catchUp(world: VirtualWorld): Promise<VirtualServer | string> {
  const untilMs = world.nowMs + RECOVERS_WITHIN_MS;
  let problem = 'A connected majority commits nothing.';
  while (world.nowMs < untilMs) {
    const leader = await endRemoved(world, untilMs);
    if (leader === null) break;
    const { appliedIndex } = leader;
    await world.runFor(LAG_MS);
    const late = world.running.find((server) => server.appliedIndex < appliedIndex);
    if (late !== undefined) problem = `${nodeLetter(late.id)} does not catch up under load.`;
    else if (leader.leads && leader.appliedIndex > appliedIndex) return leader;
  }
  return problem;
}

/** Waits for a leader whose configuration is committed, and ends the servers outside it, as the lab ends their processes. */
async function endRemoved(world: VirtualWorld, untilMs: number): Promise<VirtualServer | null> {
  while (world.nowMs < untilMs) {
    const leader = world.running.find(({ isEstablished }) => isEstablished);
    if (leader !== undefined) {
      for (const id of world.servers) if (!isMember(leader.configuration, id)) world.cutPower(id, 0);
      return leader;
    }
    await world.runFor(10);
  }
  return null;
}
