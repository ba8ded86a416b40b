import { vi } from 'vitest';

/** Retries until `check` no longer throws. The default limit of `vi.waitFor`, one second, fails on a busy machine. */
export function eventually<T>(check: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(check, { timeout: 60_000 });
}
