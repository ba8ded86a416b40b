import { multiplierSystem, TIMEOUT_MS, type Product } from './multiplier';
import { defineSystem } from './system';

/** Captures the storage type in Vault's configuration or output. `backend` is the old name of `storage`. */
const STORAGE = /(?:(?:storage|\bbackend)"?\s*(?::\s*\{\s*)?"|Storage(?: Type +|: ))([a-z]\w*)/g;

export const VAULT: Product = {
  id: 'vault',
  name: 'Vault',
  sources: [
    'hashicorp/vault physical/raft/raft.go (applyConfigSettings: performance_multiplier, which leaves CommitTimeout alone)',
    'hashicorp/vault CHANGELOG.md, pull request 27605 (PreVote in 1.18)',
    'hashicorp/web-unified-docs: Vault 1.21 configuration/storage/raft (multiplier), Vault’s validated design (latency)',
  ],
  validation:
    'The failover model was compared with 162 leader kills of Vault 2.0.1, up to the election; the new leader needs more time to become active. The stability model was not compared with real Vault.',
  guidelines: [
    {
      about: 'timeout',
      says: 'HashiCorp advises keeping Vault’s performance_multiplier at 5 unless telemetry or the platform calls for a change',
      // A raise answers elections that were observed or predicted, which is such a reason.
      nearestMs: (timeoutMs) => Math.max(timeoutMs, 5 * TIMEOUT_MS),
    },
    {
      about: 'network',
      says: 'HashiCorp recommends a latency under 8 ms between the zones of a Vault cluster',
      allows: ({ roundTripMs }) => roundTripMs < 8,
    },
  ],
  note: 'Vault’s earlier documentation recommended a multiplier of 1 for production. That of 1.21 advises the default of 5.',
  place: 'the existing raft storage block of every server',
  rollout: 'Restart and unseal one standby at a time, then the active node after vault operator step-down.',
  key: 'performance_multiplier',
  block: ['storage', 'raft'],
  defaultMultiplier: 5,
  acceptsAnyMultiplier: true,
  preVoteSince: [1, 18],
  sign: /storage"?\s*(?::\s*\{\s*)?"?raft\b|performance_multiplier|\braft:\s+enabled: true/,
  whyNot(text) {
    const backends = [...text.matchAll(STORAGE)].map(([, backend]) => backend);
    if (backends[0] === undefined || backends.includes('raft')) return null;
    return `This Vault uses the ${backends[0]} storage backend. Only integrated storage (raft) holds Raft elections.`;
  },
};

export const vault = defineSystem(multiplierSystem(VAULT));
