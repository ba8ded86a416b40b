import { nextTick } from 'vue';
import type { CallName } from '../../../shared/contract/calls';

/** The calls that store something that the user entered. */
const EDITS: ReadonlySet<CallName> = new Set([
  'relabelRun',
  'relabelSweep',
  'remember',
  'retune',
  'savePreset',
  'startCluster',
] as const);

const pending = new Set<Promise<unknown>>();

/** Returns `answer`, and makes `editsStored` wait for it if the call stores an edit. */
export function trackEdit<T>(name: CallName, answer: Promise<T>): Promise<T> {
  if (EDITS.has(name)) {
    const forget = () => pending.delete(answer);
    pending.add(answer);
    answer.then(forget, forget);
  }
  return answer;
}

/** Resolves when the lab has answered every edit, including one that was waiting for an earlier answer. */
export async function editsStored(): Promise<void> {
  await nextTick();
  while (pending.size > 0) {
    await Promise.allSettled(pending);
    await new Promise((resolve) => setTimeout(resolve));
  }
}
