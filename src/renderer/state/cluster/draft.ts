import { MAX_TIMEOUT_MS, TUNABLE, type ClusterSettings, type Retune } from '../../../shared/cluster/settings';
import { same } from '../../../shared/basics/same';

/** How long an edit is shown without the lab's confirmation, ms. After that the lab's settings are shown. */
export const ANSWER_WITHIN_MS = 1500;

function sameSettings(a: ClusterSettings, b: ClusterSettings): boolean {
  return sameTuning(a, b) && a.nodes === b.nodes && a.durability === b.durability;
}

function sameTuning(a: ClusterSettings, b: ClusterSettings): boolean {
  return TUNABLE.every((key) => same(valueOf(a, key), valueOf(b, key)));
}

/** Returns a setting's value, mapping undefined to null so that omitted and null `places` compare equal. */
function valueOf(settings: ClusterSettings, key: keyof Retune): unknown {
  return settings[key] ?? null;
}

/** Returns the tunable settings of `to` that differ from `from`, or null if none do. */
export function retuneBetween(from: ClusterSettings, to: ClusterSettings): Retune | null {
  const changed = TUNABLE.filter((key) => !same(valueOf(from, key), valueOf(to, key)));
  return changed.length === 0 ? null : Object.fromEntries(changed.map((key) => [key, valueOf(to, key)]));
}

/**
 * Sets one bound of the election timeout. If a new minimum reaches the maximum, or a new maximum is below the minimum,
 * the other bound moves in proportion, because a range without width splits every vote.
 */
export function withRange(s: ClusterSettings, bound: 'min' | 'max', valueMs: number): ClusterSettings {
  const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = s;
  const scaled = (ms: number): number => Math.min(MAX_TIMEOUT_MS, Math.max(1, Math.round(ms)));
  if (bound === 'min') {
    const toMs = valueMs < maxMs ? maxMs : Math.max(valueMs, scaled((valueMs * maxMs) / minMs));
    return { ...s, electionTimeoutMinMs: valueMs, electionTimeoutMaxMs: toMs };
  }
  const fromMs = valueMs >= minMs ? minMs : Math.min(valueMs, scaled((valueMs * minMs) / maxMs));
  return { ...s, electionTimeoutMinMs: fromMs, electionTimeoutMaxMs: valueMs };
}

/** Cluster settings as the user is editing them, which may differ from those of the running cluster. */
export interface Draft {
  readonly settings: ClusterSettings;
  /** Local time of the last edit that the cluster has not confirmed yet, ms; null if there is none. */
  readonly editedAtMs: number | null;
}

/**
 * Updates the draft to the settings that the lab reports (another window may have changed them), unless an edit is
 * still in flight. Edits to restart-only settings (nodes, durability) are kept until the cluster's own values change.
 */
export function followCluster(
  draft: Draft,
  before: ClusterSettings | null,
  running: ClusterSettings,
  nowMs: number,
): Draft {
  const restarted =
    before === null || before.nodes !== running.nodes || before.durability !== running.durability;
  const { nodes, durability } = restarted ? running : draft.settings;
  const settings = { ...running, nodes, durability };
  if (sameTuning(draft.settings, running))
    return draft.editedAtMs === null && sameSettings(draft.settings, settings)
      ? draft
      : { settings, editedAtMs: null };
  const waiting = draft.editedAtMs !== null && nowMs - draft.editedAtMs < ANSWER_WITHIN_MS;
  return waiting ? draft : { settings, editedAtMs: null };
}
