import type { Answer, Outcome } from '../shared/cluster/control/toLab';
import type { ClientRequest } from '../shared/cluster/control/toNode';
import { asBuffer, ByteReader, ByteWriter } from './bytes';

/**
 * This file defines the binary format of client requests to a node and of the node's answers. A whole batch is packed
 * into one buffer, which costs a tenth as much as one object per message.
 *
 *     request: id i48 · length u32 · command
 *     answer:  id i48 · code u8 · 0: index u48 · term u48 · length u32 · result; others: leader u8 (0: unknown)
 */

type Reason = Extract<Outcome, { ok: false }>['reason'];

const APPLIED = 0;
const REASON_CODES: Readonly<Record<Reason, number>> = {
  notLeader: 1,
  transferring: 2,
  lost: 3,
  tooLarge: 4,
  badCommand: 5,
};
const REASONS = new Map(
  (Object.keys(REASON_CODES) as Reason[]).map((reason) => [REASON_CODES[reason], reason]),
);

const REQUEST_BYTES = 6 + 4;
const APPLIED_BYTES = 6 + 1 + 6 + 6 + 4;
const REFUSED_BYTES = 6 + 1 + 1;

export function packRequests(requests: readonly ClientRequest[]): Uint8Array<ArrayBuffer> {
  const size = requests.reduce((sum, { command }) => sum + REQUEST_BYTES + command.length, 0);
  const bytes = Buffer.allocUnsafeSlow(size);
  const writer = new ByteWriter(bytes);
  for (const { requestId, command } of requests) {
    writer.int48(requestId);
    writer.uint32(command.length);
    writer.bytes(command);
  }
  return bytes;
}

/** Decodes a batch of client requests, or returns null if it is malformed. The commands are views of `bytes`. */
export function unpackRequests(bytes: Uint8Array): ClientRequest[] | null {
  return unpack(bytes, (reader) => ({ requestId: reader.int48(), command: reader.bytes(reader.uint32()) }));
}

export function packAnswers(answers: readonly Answer[]): Uint8Array<ArrayBuffer> {
  const size = answers.reduce(
    (sum, { outcome }) => sum + (outcome.ok ? APPLIED_BYTES + outcome.result.length : REFUSED_BYTES),
    0,
  );
  const bytes = Buffer.allocUnsafeSlow(size);
  const writer = new ByteWriter(bytes);
  for (const { requestId, outcome } of answers) {
    writer.int48(requestId);
    if (outcome.ok) {
      writer.uint8(APPLIED);
      writer.uint48(outcome.index);
      writer.uint48(outcome.term);
      writer.uint32(outcome.result.length);
      writer.bytes(outcome.result);
    } else {
      writer.uint8(REASON_CODES[outcome.reason]);
      writer.uint8(outcome.leader ?? 0);
    }
  }
  return bytes;
}

/** Decodes a batch of answers, or returns null if it is malformed. The results are views of `bytes`. */
export function unpackAnswers(bytes: Uint8Array): Answer[] | null {
  return unpack(bytes, (reader) => ({ requestId: reader.int48(), outcome: readOutcome(reader) }));
}

function readOutcome(reader: ByteReader): Outcome {
  const code = reader.uint8();
  if (code === APPLIED) {
    const index = reader.uint48();
    const term = reader.uint48();
    return { ok: true, index, term, result: reader.bytes(reader.uint32()) };
  }
  const reason = REASONS.get(code);
  if (reason === undefined) reader.fail();
  return { ok: false, reason: reason ?? 'badCommand', leader: reader.uint8() || null };
}

function unpack<T>(bytes: Uint8Array, read: (reader: ByteReader) => T): T[] | null {
  const reader = new ByteReader(asBuffer(bytes));
  const all: T[] = [];
  while (reader.ok && !reader.complete) all.push(read(reader));
  return reader.ok ? all : null;
}
