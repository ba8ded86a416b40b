import { multiplierSystem, type Product } from './multiplier';
import { defineSystem } from './system';

export const NOMAD: Product = {
  id: 'nomad',
  name: 'Nomad',
  sources: [
    'hashicorp/nomad command/agent/agent.go (convertServerConfig: raft_multiplier, which scales CommitTimeout too)',
    'hashicorp/nomad pull request 24029 (PreVote in 1.9, without a switch)',
    'hashicorp/nomad website/content/docs/install/production/requirements.mdx (latency)',
  ],
  validation:
    'Neither model was compared with real Nomad. The failover model was compared with Vault and Consul, which use the same library.',
  guidelines: [
    {
      about: 'network',
      says: 'HashiCorp expects a latency under 10 ms between Nomad servers',
      allows: ({ roundTripMs }) => roundTripMs < 10,
    },
  ],
  place: 'the existing server block of the agent’s configuration',
  rollout: 'Restart one server at a time, the leader last. Check nomad operator raft list-peers after each.',
  key: 'raft_multiplier',
  block: ['server'],
  defaultMultiplier: 1,
  zeroIsDefault: true,
  scalesCommitTimeout: true,
  preVoteSince: [1, 9],
  // A `server` block identifies Nomad: in Consul, `server` is a boolean.
  sign: /\bserver"?\s*(?:[:=]\s*)?\{\s*(?:[^{}]{0,500}\W)?(?:bootstrap_expect|raft_multiplier|enabled\s*=)|\b(?:heartbeat_grace|server_join)\b/,
  whyNot: (text) =>
    /^(?:client|job "[^"]*") \{/m.test(text) && !/\bserver"?\s*[:=]?\s*\{|raft_multiplier/.test(text)
      ? 'This is a Nomad client or job, which takes no part in elections. Provide the configuration of a server.'
      : null,
};

export const nomad = defineSystem(multiplierSystem(NOMAD));
