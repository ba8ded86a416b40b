import { MAX_NODES, serverIds, type NodeId } from '../shared/basics/ids';
import { ByteWriter, type ByteReader } from './bytes';
import { CONFIGURATION_BYTES } from './raft/configuration';
import type { Configuration } from './raft/types';

/** Writes a configuration as two bit sets: voters u32 · learners u32. Bit n − 1 is server n. */

export function writeConfiguration(writer: ByteWriter, { voters, learners }: Configuration): void {
  writer.uint32(bitsOf(voters));
  writer.uint32(bitsOf(learners));
}

export function configurationBytes(configuration: Configuration): Buffer {
  const writer = new ByteWriter(Buffer.alloc(CONFIGURATION_BYTES));
  writeConfiguration(writer, configuration);
  return writer.buffer;
}

/** Reads a configuration. Fails the reader if a server ID is out of range or is both a voter and a learner. */
export function readConfiguration(reader: ByteReader): Configuration {
  const [voters, learners] = [reader.uint32(), reader.uint32()];
  if (Math.max(voters, learners) >= 2 ** MAX_NODES || (voters & learners) !== 0) reader.fail();
  return { voters: serversOf(voters), learners: serversOf(learners) };
}

function bitsOf(servers: readonly NodeId[]): number {
  return servers.reduce((bits, server) => bits + 2 ** (server - 1), 0);
}

function serversOf(bits: number): NodeId[] {
  return serverIds(MAX_NODES).filter((server) => (bits & (1 << (server - 1))) !== 0);
}
