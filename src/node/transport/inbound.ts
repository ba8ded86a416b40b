import type { NodeId } from '../../shared/basics/ids';
import type { DropReason } from '../../shared/cluster/control/toLab';
import type { Clock } from '../clock';
import type { WireCodec } from './codec';
import type { Arrival } from './wireFormat';

/** The receive path of a node: validates and counts datagrams, and delivers each when its simulated link delay ends. */
export class Inbound {
  private arrived = 0;
  /** When the latest message of each sender is due, for as long as it waits. */
  private readonly waitingUntilMs = new Map<NodeId, number>();
  private readonly drops: Record<DropReason, number> = {
    short: 0,
    long: 0,
    version: 0,
    cluster: 0,
    unauthenticated: 0,
    port: 0,
    recipient: 0,
    malformed: 0,
  };

  /**
   * @param deliver called for each valid message when it is due
   * @param onDrop called for each dropped datagram
   * @param keepsOrder if true, a message that is already due still waits for timers and messages that were due earlier
   */
  constructor(
    private readonly codec: WireCodec,
    private readonly ports: ReadonlyMap<NodeId, number>,
    private readonly clock: Clock,
    private readonly deliver: (arrival: Arrival) => void,
    private readonly onDrop: () => void,
    private readonly keepsOrder = false,
  ) {}

  /** Number of datagrams received, including dropped ones. */
  get received(): number {
    return this.arrived;
  }

  get dropped(): Readonly<Record<DropReason, number>> {
    return this.drops;
  }

  /** Handles a datagram from the socket. Never throws on malformed content. */
  readonly receive = (datagram: Buffer, sourcePort: number): void => {
    this.arrived += 1;
    const result = this.codec.decode(datagram, sourcePort, this.ports);
    if (typeof result === 'string') {
      this.drops[result] += 1;
      this.onDrop();
      return;
    }
    const dueMs = result.dueUs / 1000;
    const { from } = result.message;
    const wouldOvertake = (this.waitingUntilMs.get(from) ?? Infinity) <= dueMs;
    if (!this.keepsOrder && !wouldOvertake && dueMs <= this.clock.nowMs()) {
      this.deliver(result);
      return;
    }
    this.waitingUntilMs.set(from, dueMs);
    this.clock.runAbout(dueMs, () => {
      if (this.waitingUntilMs.get(from) === dueMs) this.waitingUntilMs.set(from, Infinity);
      this.deliver(result);
    });
  };
}
