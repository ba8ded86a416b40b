import type { DropReason } from '../../shared/cluster/control/toLab';
import type { NodeId } from '../../shared/basics/ids';
import { ByteReader, ByteWriter } from '../bytes';
import { HmacSha256 } from './hmac';
import {
  bodyBytes,
  HEADER_BYTES,
  MAGIC,
  MAX_DATAGRAM_BYTES,
  readBody,
  TAG_BYTES,
  typeCode,
  VERSION,
  writeBody,
  type Arrival,
  type Envelope,
} from './wireFormat';

export interface ClusterIdentity {
  /** Cluster ID, an unsigned 32-bit integer. */
  readonly clusterId: number;
  /** The cluster's HMAC key, 64 hex digits. */
  readonly key: string;
}

/**
 * Encodes and decodes Raft messages as datagrams. Each ends with an HMAC-SHA256 of the preceding bytes under the
 * cluster's key, truncated to 16 bytes (RFC 2104 §5). The header names the recipient, so no other server accepts a
 * copy.
 */
export class WireCodec {
  private readonly hmac: HmacSha256;
  private readonly clusterId: number;

  constructor(
    identity: ClusterIdentity,
    private readonly self: NodeId,
  ) {
    this.clusterId = identity.clusterId;
    this.hmac = new HmacSha256(Buffer.from(identity.key, 'hex'));
  }

  /**
   * Encodes a message as an authenticated datagram.
   * @param dueUs when the link's simulated delay ends, in µs on the cluster's clock
   * @throws RangeError if the message does not fit in a datagram, or a number does not fit its field
   */
  encode(envelope: Envelope, dueUs = 0): Buffer {
    const { message } = envelope;
    const length = HEADER_BYTES + bodyBytes(message) + TAG_BYTES;
    if (length > MAX_DATAGRAM_BYTES) {
      throw new RangeError(`a datagram has at most ${MAX_DATAGRAM_BYTES} bytes, not ${length}`);
    }
    const datagram = Buffer.allocUnsafe(length);
    const writer = new ByteWriter(datagram);
    writer.uint16(MAGIC);
    writer.uint8(VERSION);
    writer.uint8(typeCode(message.type));
    writer.uint32(this.clusterId);
    writer.uint8(message.from);
    writer.uint8(message.to);
    writer.uint48(dueUs);
    writer.uint48(message.term);
    writeBody(writer, envelope);
    const tag = this.hmac.of(datagram, length - TAG_BYTES);
    for (let at = 0; at < TAG_BYTES; at += 1) datagram[length - TAG_BYTES + at] = tag.charCodeAt(at);
    return datagram;
  }

  /**
   * Returns the message in a datagram, or the reason to drop it. Never throws, whatever the bytes.
   * @param sourcePort the sender's UDP port
   * @param ports each server's UDP port
   */
  decode(datagram: Buffer, sourcePort: number, ports: ReadonlyMap<NodeId, number>): Arrival | DropReason {
    if (datagram.length < HEADER_BYTES + TAG_BYTES) return 'short';
    if (datagram.length > MAX_DATAGRAM_BYTES) return 'long';
    const reader = new ByteReader(datagram, 0, datagram.length - TAG_BYTES);
    if (reader.uint16() !== MAGIC || reader.uint8() !== VERSION) return 'version';
    const code = reader.uint8();
    if (reader.uint32() !== this.clusterId) return 'cluster';
    if (!this.isAuthentic(datagram)) return 'unauthenticated';
    const from = reader.uint8();
    const to = reader.uint8();
    const dueUs = reader.uint48();
    const term = reader.uint48();
    if (ports.get(from) !== sourcePort) return 'port';
    if (to !== this.self || from === this.self) return 'recipient';
    const envelope = readBody(reader, { code, from, to, term });
    return envelope === null ? 'malformed' : { message: envelope.message, stampUs: envelope.stampUs, dueUs };
  }

  /** Verifies the datagram's HMAC tag in constant time, so that timing does not reveal the first differing byte. */
  private isAuthentic(datagram: Buffer): boolean {
    const from = datagram.length - TAG_BYTES;
    const tag = this.hmac.of(datagram, from);
    let difference = 0;
    for (let at = 0; at < TAG_BYTES; at += 1) difference |= tag.charCodeAt(at) ^ (datagram[from + at] ?? 0);
    return difference === 0;
  }
}
