import { closeSync, fstatSync, mkdtempSync, truncateSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Driver } from '../../../src/node/driver';
import { KeyValueStore } from '../../../src/node/kv/store';
import { RaftCore } from '../../../src/node/raft/core';
import type { AppendEntries, Message, Output } from '../../../src/node/raft/types';
import { openWal, type WalIo } from '../../../src/node/storage/wal';
import { ManualClock, Recorder } from '../fakes';
import { command, elect, newCore, receive, sent, stepDurably, TIMING, voteReply } from '../raft/support';
import { removeAbandonedLogs } from './abandonedLogs';

let folder: string;
let path: string;
let disk: Disk;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'raft-lab-power-cut-'));
  path = join(folder, 'node.wal');
  disk = new Disk();
});
afterEach(() => {
  removeAbandonedLogs(folder);
});

/** A real file on a disk that a power cut makes forget what was not synced. */
class Disk implements WalIo {
  /** Syncs that were asked for never end. */
  isStuck = false;
  #fd = -1;
  #syncedBytes = 0;

  readonly write: WalIo['write'] = (fd, bytes, position, done) => {
    this.#fd = fd;
    done(null, writeSync(fd, bytes, 0, bytes.length, position));
  };
  readonly sync: WalIo['sync'] = (fd, done) => {
    if (this.isStuck) return;
    this.syncNow(fd);
    done(null);
  };
  readonly syncNow: WalIo['syncNow'] = (fd) => {
    const file = fstatSync(fd);
    if (file.isFile()) this.#syncedBytes = file.size;
  };
  /** SIGKILL: what was written stays with the operating system. */
  killProcess(): void {
    closeSync(this.#fd);
  }
  cutPower(): void {
    truncateSync(path, this.#syncedBytes);
  }
}

/** Server 2 of 3, from what its disk holds. */
function startFollower(): { core: RaftCore; receive: (message: AppendEntries) => Message[] } {
  const sentBy: Message[] = [];
  const { wal, restored } = openWal({
    path,
    durability: 'fsync',
    io: disk,
    onDurable: (sequence) => {
      driver.durable(sequence);
    },
    onError: (error) => {
      throw error;
    },
  });
  const core = new RaftCore(
    { id: 2, servers: [1, 2, 3], timing: TIMING, random: () => 0.5, maxAppendBytes: 8000 },
    restored,
    0,
  );
  const observer = new Recorder();
  const driver = new Driver({
    core,
    storage: wal,
    send: ({ message }) => void sentBy.push(message),
    clock: new ManualClock(),
    store: new KeyValueStore(),
    observer,
    answer: observer.answer,
  });
  return {
    core,
    receive: (message) => {
      driver.receive({ message, stampUs: 0, dueUs: 0 });
      return sentBy.splice(0);
    },
  };
}

const toFollower = (output: Output) => sent(output, 'AppendEntries').find(({ to }) => to === 2)!;

it('a command that was acknowledged survives a killed follower and then a power cut', () => {
  const leader = newCore();
  let follower = startFollower();
  const [opened] = follower.receive(toFollower(elect(leader, [1, 3], 0)));
  stepDurably(leader, receive(opened!), 1);

  disk.isStuck = true;
  const append = toFollower(stepDurably(leader, { type: 'propose', command: command(42) }, 2));
  expect(follower.receive(append)).toEqual([]);
  disk.killProcess();

  // It has the entry in its file, so it writes nothing and answers at once.
  follower = startFollower();
  const [confirmed] = follower.receive(append);
  stepDurably(leader, receive(confirmed!), 3);
  expect(leader.commitIndex).toBe(2);

  disk.killProcess();
  disk.cutPower();
  disk.isStuck = false;
  // The old leader is gone. Server 3, which never had the command, gives its vote.
  const { core } = startFollower();
  stepDurably(core, { type: 'campaign' }, 4);
  stepDurably(core, receive(voteReply({ from: 3, to: 2, term: core.currentTerm })), 4);
  expect(core.role).toBe('leader');
  expect(core.entryAt(2).command).toEqual(Buffer.from(command(42)));
});
