import { closeSync, openSync, readdirSync } from 'node:fs';
import { devNull, setPriority } from 'node:os';

/** Number of file descriptors to reserve room for: more than the log files of all nodes in a host process need. */
const DESCRIPTORS = 470;
/** Niceness of V8's helper threads. Moderate, because garbage collection waits for them, so they must not starve. */
const HELPER_NICENESS = 4;

/** Removes two causes of late timers in a host process on Linux. A failure only limits how many clusters can run. */
export function prepareProcess(): void {
  if (process.platform !== 'linux') return;
  for (const step of [growDescriptorTable, lowerHelperThreads]) {
    try {
      step();
    } catch {
      continue;
    }
  }
}

/** Grows the descriptor table in advance: each doubling stalls a multithreaded process for tens of milliseconds. */
function growDescriptorTable(): void {
  const descriptors: number[] = [];
  try {
    while (descriptors.length < DESCRIPTORS) descriptors.push(openSync(devNull, 'r'));
  } finally {
    for (const descriptor of descriptors) closeSync(descriptor);
  }
}

/**
 * Lowers the priority of helper threads, so that V8's background compilation does not delay timers. Skipped in
 * Electron's utility processes, where one such thread carries the lab's messages.
 */
function lowerHelperThreads(): void {
  if (Reflect.has(process, 'parentPort')) return;
  for (const thread of readdirSync('/proc/self/task').map(Number))
    if (thread !== process.pid) setPriority(thread, HELPER_NICENESS);
}
