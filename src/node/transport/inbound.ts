import type { NodeId } from '../../shared/basics/ids';
import type { DropReason } from '../../shared/cluster/control/toLab';
import type { Clock } from '../clock';
import type { WireCodec } from './codec';
import type { Arrival } from './wireFormat';

/** From the socket to the driver: checks and counts datagrams, and delivers each when its link's delay is over. */
export class Inbound {
  private arrived = 0;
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
   * @param deliver called for each sound message when it is due
   * @param onDrop called for each datagram that is dropped
   * @param keepsOrder a message that is already due waits for timers and messages that were due before it
   */
  constructor(
    private readonly codec: WireCodec,
    private readonly ports: ReadonlyMap<NodeId, number>,
    private readonly clock: Clock,
    private readonly deliver: (arrival: Arrival) => void,
    private readonly onDrop: () => void,
    private readonly keepsOrder = false,
  ) {}

  /** Datagrams that arrived, dropped ones included. */
  get received(): number {
    return this.arrived;
  }

  /** Dropped datagrams by reason. */
  get dropped(): Readonly<Record<DropReason, number>> {
    return this.drops;
  }

  /** Never throws, whatever the datagram holds. */
  readonly receive = (datagram: Buffer, sourcePort: number): void => {
    this.arrived += 1;
    const result = this.codec.decode(datagram, sourcePort, this.ports);
    if (typeof result === 'string') {
      this.drops[result] += 1;
      this.onDrop();
      return;
    }
    const dueMs = result.dueUs / 1000;
    if (!this.keepsOrder && dueMs <= this.clock.nowMs()) this.deliver(result);
    else
      this.clock.runAbout(dueMs, () => {
        this.deliver(result);
      });
  };
}
