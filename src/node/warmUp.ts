import type { NodeId } from '../shared/basics/ids';
import { DEFAULT_SETTINGS, timingOf } from '../shared/cluster/settings';
import type { Clock } from './clock';
import { Driver, type Observer } from './driver';
import { encodeCommand } from './kv/command';
import { KeyValueStore } from './kv/store';
import { RaftCore } from './raft/core';
import { openMemory } from './storage/storage';
import { WireCodec } from './transport/codec';
import { LinkConditioner } from './transport/conditioner';
import { Inbound } from './transport/inbound';
import { Outbound } from './transport/outbound';
import { MAX_APPEND_BYTES } from './transport/wireFormat';

/** Enough to have what an election runs compiled. Takes some 6 ms of processor time. */
const COMMANDS = 4;
const SERVERS = [1, 2];

/** The number of waits has the clock compiled, not their length. */
const WAITS = 12;
const WAIT_MS = 0.25;

const nothing = (): void => undefined;
const SILENT: Observer = {
  fact: nothing,
  roundTrip: nothing,
  vote: nothing,
  persisted: nothing,
  wrote: nothing,
  waited: nothing,
  stepped: nothing,
};

/**
 * Elects a leader of two servers in memory and has it commit a few commands. JavaScript is compiled when it first runs;
 * without this, that would take some 4 ms in the middle of the first real election. All but the socket and the disk is
 * the code of a real node.
 *
 * @returns the leader's commit index: its no-op and the commands
 */
export function warmUpElection(): number {
  const network = new MemoryNetwork();
  const [leader] = SERVERS.map((id) => network.addServer(id));
  if (leader === undefined) return 0;
  leader.driver.step({ type: 'campaign' });
  network.deliverAll();
  for (let sequence = 1; sequence <= COMMANDS; sequence += 1) {
    const command = encodeCommand({ type: 'put', clientId: 1, sequence, key: 'k', value: 'v' });
    leader.driver.request([{ requestId: sequence, command }]);
    leader.driver.step({ type: 'heartbeat' });
    network.deliverAll();
  }
  return leader.core.commitIndex;
}

/** Waits for a few deadlines: the first real one would be late while the clock is compiled. */
export async function warmUpClock(clock: Pick<Clock, 'nowMs' | 'timer'>): Promise<void> {
  for (let wait = 0; wait < WAITS; wait += 1) {
    await new Promise<void>((resolve) => {
      clock.timer(resolve).set(clock.nowMs() + WAIT_MS);
    });
  }
}

/** Datagrams wait in it until they are delivered, and time stands still. */
class MemoryNetwork {
  private readonly datagrams: (() => void)[] = [];
  private readonly inbounds = new Map<number, Inbound>();
  private readonly ports = new Map(SERVERS.map((id) => [id, id]));
  private readonly clock: Clock = {
    nowMs: () => 1,
    timer: () => ({ set: nothing, clear: nothing }),
    runAt: nothing,
    runAbout: nothing,
  };

  /** Until nothing is under way any more. */
  deliverAll(): void {
    for (let next = this.datagrams.shift(); next !== undefined; next = this.datagrams.shift()) next();
  }

  addServer(id: NodeId): { driver: Driver; core: RaftCore } {
    const { clock, ports } = this;
    const codec = new WireCodec({ clusterId: 0, key: '00'.repeat(32) }, id);
    const outbound = new Outbound({
      codec,
      conditioner: new LinkConditioner(() => 0),
      ports,
      socket: {
        port: id,
        send: (datagram, port) => this.datagrams.push(() => this.inbounds.get(port)?.receive(datagram, id)),
        close: () => Promise.resolve(),
      },
      nowMs: () => clock.nowMs(),
      onRequest: nothing,
      onTrace: nothing,
      onVoteLost: nothing,
    });
    const core = new RaftCore(
      {
        id,
        servers: SERVERS,
        timing: timingOf(DEFAULT_SETTINGS),
        random: () => 0,
        maxAppendBytes: MAX_APPEND_BYTES,
      },
      null,
      clock.nowMs(),
    );
    const driver: Driver = new Driver({
      core,
      storage: openMemory((sequence) => {
        driver.durable(sequence);
      }),
      send: (envelope, sentMs) => {
        outbound.send(envelope, sentMs);
      },
      clock,
      store: new KeyValueStore(),
      observer: SILENT,
      answer: nothing,
    });
    const deliver = driver.receive.bind(driver);
    this.inbounds.set(id, new Inbound(codec, ports, clock, deliver, nothing));
    return { driver, core };
  }
}
