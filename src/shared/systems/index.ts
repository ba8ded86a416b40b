import { z } from 'zod';
import { cockroachdb } from './cockroachdb';
import { consul } from './consul';
import { etcd } from './etcd';
import { hashicorpRaft } from './hashicorpRaft';
import { k3s } from './k3s';
import { kafka } from './kafka';
import { nats } from './nats';
import { nomad } from './nomad';
import { ovsdb } from './ovsdb';
import { rabbitmq } from './rabbitmq';
import { redpanda } from './redpanda';
import type { RaftSystem } from './system';
import { tikv } from './tikv';
import { vault } from './vault';

export const systemIdSchema = z.enum([
  'etcd',
  'k3s',
  'consul',
  'vault',
  'nomad',
  'hashicorp-raft',
  'tikv',
  'cockroachdb',
  'kafka',
  'nats',
  'ovsdb',
  'redpanda',
  'rabbitmq',
]);
export type SystemId = z.infer<typeof systemIdSchema>;

/** Every system whose configuration the lab can parse and generate. */
export const SYSTEMS: Readonly<Record<SystemId, RaftSystem>> = {
  etcd,
  k3s,
  consul,
  vault,
  nomad,
  'hashicorp-raft': hashicorpRaft,
  tikv,
  cockroachdb,
  kafka,
  nats,
  ovsdb,
  redpanda,
  rabbitmq,
};

/** Returns PreVote and CheckQuorum as a system's current version has them. */
export function switchesOf(system: SystemId): { readonly preVote: boolean; readonly checkQuorum: boolean } {
  const { preVote, checkQuorum } = SYSTEMS[system].installed.timing;
  return { preVote, checkQuorum };
}
