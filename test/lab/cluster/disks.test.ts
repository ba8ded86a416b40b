import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Disks } from '../../../src/lab/cluster/disks';
import { openWal } from '../../../src/node/storage/wal';
import { folderForTest } from '../../folders';

it("a wipe removes the node's log, snapshot and unfinished files, and nothing of other nodes", async () => {
  const folder = folderForTest();
  const disks = new Disks(folder, { slowdown: 1 });
  for (const path of [disks.logPath(1), disks.logPath(2)]) {
    const { wal } = openWal({ path, durability: 'os', onDurable: () => undefined, onError: () => undefined });
    await wal.saveSnapshot({ index: 40, term: 7, data: new Uint8Array(8) });
    await wal.close();
  }
  for (const name of ['node-A.wal.next', 'node-A.wal.snapshot.next']) writeFileSync(join(folder, name), '');
  disks.wipe(1);
  expect(readdirSync(folder).toSorted()).toEqual(['node-B.wal', 'node-B.wal.snapshot']);
});
