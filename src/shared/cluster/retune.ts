import { same } from '../basics/same';
import { TUNABLE, type ClusterSettings, type Retune } from './settings';

/** Returns a setting's value, mapping undefined to null so that omitted and null `places` compare equal. */
function valueOf(settings: ClusterSettings, key: keyof Retune): unknown {
  return settings[key] ?? null;
}

/** Returns the tunable settings of `to` that differ from `from`, or null if none do. */
export function retuneBetween(from: ClusterSettings, to: ClusterSettings): Retune | null {
  const changed = TUNABLE.filter((key) => !same(valueOf(from, key), valueOf(to, key)));
  return changed.length === 0 ? null : Object.fromEntries(changed.map((key) => [key, valueOf(to, key)]));
}
