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

/** Number of warm-up commands, enough to compile the replication code. The warm-up takes about 6 ms of CPU time. */
const COMMANDS = 4;
const SERVERS = [1, 2];

/** Number of warm-up waits. Their count, not their length, is what gets the clock's code compiled. */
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
 * Runs an in-memory election between two servers and commits a few commands, so that V8 compiles that code now.
 * Otherwise compilation would add about 4 ms to the first real election. Socket, disk, clock and observer are fakes.
 *
 * @returns the leader's commit index, which counts its no-op and the commands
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

/** Waits for a few short deadlines to compile the clock's code, which would otherwise delay the first real deadline. */
export async function warmUpClock(clock: Pick<Clock, 'nowMs' | 'timer'>): Promise<void> {
  for (let wait = 0; wait < WAITS; wait += 1) {
    await new Promise<void>((resolve) => {
      clock.timer(resolve).set(clock.nowMs() + WAIT_MS);
    });
  }
}

/** An in-memory network with a fixed clock. Datagrams are queued until `deliverAll` is called. */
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
