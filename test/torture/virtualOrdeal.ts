import { seededRandom } from '../../src/node/random';
import { MAX_APPEND_BYTES } from '../../src/node/transport/wireFormat';
import { FAULT_SEQUENCES } from './faultSequences';
import { checkLiveness } from './liveness';
import type { Ordeal } from './ordeal';
import { pick } from './pick';
import { VirtualClient } from './virtualClient';
import { randomFaults, type Subject } from './virtualFaults';
import type { Sizes } from './virtualServer';
import { VirtualWorld } from './virtualWorld';

/** Clients have their last answers within this time, ms. */
const ANSWERED_WITHIN_MS = 20_000;
const CLIENTS = 8;
const KEYS = ['a', 'b', 'c', 'd'];
/** Some clusters never make a snapshot. Others make several in the time that it takes to send one. */
const SIZES: readonly Sizes[] = [
  { logBytes: 1e9, maxAppendBytes: MAX_APPEND_BYTES },
  { logBytes: 20_000, maxAppendBytes: MAX_APPEND_BYTES },
  { logBytes: 2_000, maxAppendBytes: MAX_APPEND_BYTES },
  { logBytes: 2_000, maxAppendBytes: 128 },
  { logBytes: 1_000, maxAppendBytes: 128 },
  { logBytes: 1_000, maxAppendBytes: 256 },
];

/**
 * Clients write and read while servers lose power, are paused, retuned, added and removed, links are cut, and messages are
 * lost, late or doubled. Between the faults the cluster must make progress. In the end it must have all that it
 * acknowledged, and be alike on all servers.
 */
export async function virtualOrdeal(seed: number): Promise<Ordeal> {
  const subject = newSubject(seed);
  const problem = (await runRounds(subject)) ?? (await checkStores(subject));
  const { safety, conduct } = subject.world;
  const { report } = safety;
  const violations = report.violations.map(({ text }) => `${text}.`);
  return { report, problems: [...(problem === null ? [] : [problem]), ...conduct.problems, ...violations] };
}

function newSubject(seed: number): Subject {
  const random = seededRandom(seed);
  const timing = {
    electionTimeoutMinMs: 150,
    electionTimeoutMaxMs: 300,
    heartbeatMs: 50,
    preVote: random() < 0.5,
    checkQuorum: random() < 0.5,
    ...(seed % 2 === 0 && { leaseMs: 150 }),
  };
  const world = new VirtualWorld({
    servers: pick([1, 2, 3, 3, 4, 5, 5, 7], random),
    spares: pick([0, 1, 2], random),
    seed,
    timing,
    ...pick(SIZES, random),
  });
  const clients = Array.from(
    { length: CLIENTS },
    (_, i) => new VirtualClient(i + 1, KEYS, seededRandom(seed, 10 + i), world),
  );
  return { world, clients, timing, random };
}

/** @returns what is wrong; null when all is well */
async function runRounds(subject: Subject): Promise<string | null> {
  const { world, random } = subject;
  await world.run(ANSWERED_WITHIN_MS, () => world.running.some(({ isEstablished }) => isEstablished));
  let leader = world.running.find(({ isEstablished }) => isEstablished) ?? 'No leader is elected.';
  const rounds = [...FAULT_SEQUENCES, randomFaults].map((faults) => ({ faults, order: random() }));
  for (const { faults } of rounds.toSorted((a, b) => a.order - b.order)) {
    if (typeof leader === 'string') break;
    await faults(subject, leader);
    leader = await checkLiveness(subject);
  }
  return typeof leader === 'string' ? leader : null;
}

/** Ends the load, reads every key and compares the stores. @returns what is wrong; null when all is well */
async function checkStores({ world, clients }: Subject): Promise<string | null> {
  const untilMs = world.nowMs + ANSWERED_WITHIN_MS;
  for (const client of clients) client.stop();
  await world.run(untilMs, () => clients.every(({ isIdle }) => isIdle));
  let read = 0;
  for (const [i, key] of KEYS.entries()) void clients[i]?.read(key).then(() => (read += 1));
  await world.run(untilMs, () => read === KEYS.length);
  if (read < KEYS.length) return 'Reads are not answered when all faults have ended.';
  await world.runFor(1000);
  if (!world.running.some(({ isSettled }) => isSettled)) return 'No leader has committed its whole log.';
  if (new Set(world.running.map(({ appliedIndex }) => appliedIndex)).size > 1)
    return 'Servers do not apply the same log when all faults have ended.';
  const states = new Set(world.running.map(({ state }) => Buffer.from(state).toString('latin1')));
  return states.size > 1 ? 'Servers have applied the same log, and their stores differ.' : null;
}
