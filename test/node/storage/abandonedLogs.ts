import { rmSync } from 'node:fs';

/** Removes a folder in which a test has left logs open, as a killed node does. Windows keeps those until the process ends. */
export function removeAbandonedLogs(folder: string): void {
  try {
    rmSync(folder, { recursive: true });
  } catch (error) {
    if (process.platform !== 'win32') throw error;
  }
}
