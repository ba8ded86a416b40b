/**
 * The keys that the background load reads and writes for consistency checks. There are few, so that the user's keys
 * stay visible, but more than one, so that few commands overlap on each.
 */
export const LOAD_KEYS: readonly [string, ...string[]] = ['load a', 'load b', 'load c'];

/** Number of distinct keys in a load where every command reads or writes a key. */
export const BULK_KEYS = 1000;

/** Returns the name of the load key with this 1-based number. */
export function bulkKey(number: number): string {
  return `load ${number}`;
}

export function isLoadKey(key: string): boolean {
  return LOAD_KEYS.includes(key) || /^load \d+$/.test(key);
}
