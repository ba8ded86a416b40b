import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { temporaryFolderOnDisk } from '../../src/service/folders';
import { finishIn } from './terminal';
import { needs } from '../needs';

describe('logs on a tmpfs', needs('Linux', 'a tmpfs at /dev/shm'), () => {
  it('cause one warning if fsync is requested', async () => {
    const cwd = mkdtempSync('/dev/shm/raft-lab-test-');
    onTestFinished(() => {
      rmSync(cwd, { recursive: true });
    });
    const measure = (...more: string[]) =>
      finishIn(cwd, 'measure', '--trials', '2', '--concurrency', '2', ...more);
    expect((await measure()).err.match(/logs are on a tmpfs/g)).toHaveLength(1);
    const { code, err } = await measure('--durability', 'memory');
    expect(code).toBe(0);
    expect(err).not.toContain('tmpfs');
  });

  it('are avoided for the live cluster, unless TMPDIR selects a tmpfs or there is no alternative', async () => {
    const disk = import.meta.dirname;
    expect(await temporaryFolderOnDisk({}, ['/dev/shm', disk])).toBe(disk);
    expect(await temporaryFolderOnDisk({}, [disk, '/dev/shm'])).toBe(disk);
    expect(await temporaryFolderOnDisk({ TMPDIR: '/dev/shm' }, ['/dev/shm', disk])).toBe('/dev/shm');
    expect(await temporaryFolderOnDisk({}, ['/dev/shm', join(disk, 'missing')])).toBe('/dev/shm');
  });
});
