import { readdir, readFile } from 'node:fs/promises';

/** Where Linux reports a process's memory. `proportional` (PSS) divides shared pages among their processes. */
const MEMORY = {
  resident: { file: 'status', kb: /^VmRSS:\s*(\d+)/m },
  proportional: { file: 'smaps_rollup', kb: /^Pss:\s*(\d+)/m },
} as const;
const SAMPLE_EVERY_MS = 2000;

const readOrEmpty = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');

/** Returns the ids of a process and its descendants. Only Linux lists descendants. */
export async function processTree(pid: number): Promise<number[]> {
  const pids = [pid];
  for (const task of await readdir(`/proc/${pid}/task`).catch(() => [])) {
    const children = await readOrEmpty(`/proc/${pid}/task/${task}/children`);
    for (const child of children.split(' ').filter(Boolean)) pids.push(...(await processTree(Number(child))));
  }
  return pids;
}

/** Returns the memory of a process and its descendants, or null except on Linux. */
export async function memoryMb(root: number, kind: keyof typeof MEMORY): Promise<number | null> {
  const { file, kb } = MEMORY[kind];
  let sumKb = 0;
  for (const pid of await processTree(root))
    sumKb += Number(kb.exec(await readOrEmpty(`/proc/${pid}/${file}`))?.[1] ?? 0);
  return sumKb === 0 ? null : sumKb / 1024;
}

export function watchMemory(
  root: number,
  kind: keyof typeof MEMORY,
): { peakMb(): number | null; stop(): void } {
  let peakMb: number | null = null;
  const sample = async (): Promise<void> => {
    const mb = await memoryMb(root, kind);
    if (mb !== null) peakMb = Math.max(peakMb ?? 0, mb);
  };
  const sampling = setInterval(() => void sample(), SAMPLE_EVERY_MS);
  return {
    peakMb: () => peakMb,
    stop() {
      clearInterval(sampling);
    },
  };
}
