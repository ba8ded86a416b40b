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
  /** Unsigned 32-bit. */
  readonly clusterId: number;
  /** The cluster's key, 64 hex digits. */
  readonly key: string;
}

/**
 * Turns messages into datagrams and back. A datagram ends with a tag, HMAC-SHA256 of all before it, truncated to 16 bytes
 * (RFC 2104 §5), that only this cluster can make. The header names the recipient, so no other server accepts a copy.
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
   * Throws `RangeError` for a message that does not fit in a datagram, or a number that does not fit its field.
   * @param dueUs see `Arrival`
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
   * The message in a datagram, or why it is dropped. Never throws, whatever the bytes.
   * @param sourcePort where the datagram came from
   * @param ports where each server of the cluster listens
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

  /** Compares every byte of the tag, so that the time does not reveal the first difference. */
  private isAuthentic(datagram: Buffer): boolean {
    const from = datagram.length - TAG_BYTES;
    const tag = this.hmac.of(datagram, from);
    let difference = 0;
    for (let at = 0; at < TAG_BYTES; at += 1) difference |= tag.charCodeAt(at) ^ (datagram[from + at] ?? 0);
    return difference === 0;
  }
}
