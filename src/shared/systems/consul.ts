import { multiplierSystem, TIMEOUT_MS, type Product } from './multiplier';
import { NOMAD } from './nomad';
import { defineSystem } from './system';
import { VAULT } from './vault';

const CONSUL: Product = {
  id: 'consul',
  name: 'Consul',
  sources: [
    'hashicorp/consul agent/consul/config.go (DefaultRaftMultiplier 5, MaxRaftMultiplier 10)',
    'hashicorp/consul agent/config/builder.go (raft_multiplier from 1 to 10, 0 refused)',
    'hashicorp/consul agent/agent.go (newConsulConfig: CommitTimeout keeps its default)',
    'hashicorp/consul pull request 21758 (PreVote, raft_prevote_disabled)',
    'developer.hashicorp.com/consul/docs/reference/architecture/server (production multiplier, round trips)',
  ],
  validation:
    'The failover model was compared with 126 leader kills of Consul 1.7.3, which has no PreVote; with PreVote, only with Vault. The stability model was not compared with real Consul.',
  guidelines: [
    {
      about: 'timeout',
      says: 'HashiCorp recommends raft_multiplier 1 for production, unless the servers or the network are slow',
      nearestMs: () => TIMEOUT_MS,
    },
    {
      about: 'network',
      says: 'HashiCorp requires round trips between Consul servers under 50 ms on average and under 100 ms at p99',
      allows: ({ roundTripMs, roundTripP99Ms }) => roundTripMs < 50 && roundTripP99Ms < 100,
    },
  ],
  place: 'the agent configuration of each server',
  rollout:
    'Restart one server at a time, the leader last, after transferring leadership (consul operator raft transfer-leader).',
  key: 'raft_multiplier',
  block: ['performance'],
  defaultMultiplier: 5,
  preVoteSince: [1, 20],
  preVoteSwitch: 'raft_prevote_disabled',
  whyNot: (text) => {
    const roles = Array.from(text.matchAll(/(?<![\w.-])server"?\s*[:=]\s*(true|false)/g), ([, is]) => is);
    return roles.includes('false') && !roles.includes('true') && !text.includes('raft_multiplier')
      ? 'This configures a Consul client, which takes no part in elections. Provide the configuration of a server.'
      : null;
  },
};

export const consul = defineSystem(multiplierSystem(CONSUL, [VAULT, NOMAD]));
