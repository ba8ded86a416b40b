const IDS = ['16bfaba70624bfa5', '2c6fe7de88030497', '691f6412cf85c5d6'] as const;
const START_MS = Date.UTC(2026, 2, 3);
const STEP_MS = 50;

export interface BusyLog {
  /** Each follows an fsync of 2.5 s on the leader. */
  readonly elections: number;
  /** Lines about other things between two elections: slow requests, with peers' errors among them. */
  readonly linesBetween: number;
  /** Puts the member's host before each line, as journald does. */
  readonly hasJournalPrefix?: boolean;
}

/** The JSON logs of three etcd members under load, in order of time. */
export function* busyLog({
  elections,
  linesBetween,
  hasJournalPrefix,
}: BusyLog): Generator<readonly [member: number, line: string]> {
  let nowMs = START_MS;
  const line = (member: number, caller: string, msg: string, fields = ''): readonly [number, string] => {
    const ts = new Date(nowMs).toISOString();
    const prefix =
      hasJournalPrefix === true
        ? `Mar ${ts.slice(8, 10)} ${ts.slice(11, 19)} m${member + 1} etcd[811]: `
        : '';
    return [
      member,
      `${prefix}{"level":"warn","ts":"${ts}","caller":"${caller}","msg":"${msg}"${fields}}\n`.replace(
        '"warn"',
        caller.startsWith('mvcc') ? '"info"' : '"warn"',
      ),
    ];
  };
  const raft = (member: number, msg: string) =>
    line(member, 'raft/raft.go:706', msg.replaceAll('SELF', IDS[member]!));
  for (let term = 1; term <= elections + 1; term += 1) {
    const [old, leader, voter] = [(term + 2) % 3, term % 3, (term + 1) % 3];
    if (term > 1) yield raft(leader, `SELF is starting a new election at term ${term - 1}`);
    if (term > 1) yield raft(leader, `SELF became candidate at term ${term}`);
    yield raft(leader, `SELF became leader at term ${term}`);
    yield raft(voter, `raft.node: SELF elected leader ${IDS[leader]} at term ${term}`);
    nowMs += 1200;
    if (term > 1)
      yield line(old, 'wal/wal.go:805', 'slow fdatasync', ',"took":"2.5s","expected-duration":"1s"');
    yield raft(old, `raft.node: SELF changed leader from SELF to ${IDS[leader]} at term ${term}`);
    nowMs += 5000;
    for (let count = 0; count < linesBetween; count += 1) {
      nowMs += STEP_MS;
      const member = count % 3;
      if (count % 100 < 3)
        yield line(member, 'mvcc/index.go:214', 'compact tree index', `,"revision":${count}`);
      else if (count % 10 === 0) {
        const fields = `,"remote-peer-id":"${IDS[(member + 1) % 3]}","rtt":"1.2ms","error":"read tcp 192.0.2.1:2380: i/o timeout"`;
        yield line(member, 'rafthttp/probing_status.go:68', 'prober detected unhealthy status', fields);
      } else {
        const fields = `,"took":"${100 + (count % 900)}.5ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\\"/registry/pods/default/web-${count}\\" ","response":"range_response_count:1 size:4096"`;
        yield line(member, 'etcdserver/util.go:170', 'apply request took too long', fields);
      }
    }
  }
}
