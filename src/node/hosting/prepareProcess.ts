import { closeSync, openSync, readdirSync } from 'node:fs';
import { devNull, setPriority } from 'node:os';

/** More than the logs of all nodes in a host. */
const DESCRIPTORS = 300;
/** A garbage collection waits for the helper threads, so they must not starve. */
const HELPER_NICENESS = 4;

/** Removes two causes of late timers in a host on Linux. A system that refuses either step only runs fewer clusters. */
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

/** The kernel stalls a process with threads for tens of milliseconds whenever its descriptor table doubles. */
function growDescriptorTable(): void {
  const descriptors: number[] = [];
  try {
    while (descriptors.length < DESCRIPTORS) descriptors.push(openSync(devNull, 'r'));
  } finally {
    for (const descriptor of descriptors) closeSync(descriptor);
  }
}

/** V8 compiles on helper threads, which would take the processor from timers. In Electron, one carries the lab's orders. */
function lowerHelperThreads(): void {
  if ('electron' in process.versions) return;
  for (const thread of readdirSync('/proc/self/task').map(Number))
    if (thread !== process.pid) setPriority(thread, HELPER_NICENESS);
}
