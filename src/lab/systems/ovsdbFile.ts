import { createHash } from 'node:crypto';

/** This file writes clustered OVSDB files: a header with the initial configuration, then one record per log entry. */

export const DATABASE = 'raft_lab';
export const TABLE = 'pairs';
const TEXT = { type: 'string' };
const SCHEMA = {
  name: DATABASE,
  version: '1.0.0',
  tables: { [TABLE]: { columns: { key: TEXT, value: TEXT }, indexes: [['key']], isRoot: true } },
};
const CLUSTER_ID = 'c1000000-0000-4000-8000-000000000000';
const FIRST_ENTRY = 'e1000000-0000-4000-8000-000000000000';

interface Header {
  readonly server_id: string;
  readonly local_address: string;
  readonly prev_servers: Readonly<Record<string, string>>;
}

/**
 * Builds the initial OVSDB database file for a server in a cluster whose membership is already fixed.
 *
 * @param addresses the addresses of all servers, by server id
 */
export function createDatabase(
  id: string,
  addresses: Readonly<Record<string, string>>,
  electionTimerMs: number,
): Buffer {
  return record({
    ...ownAddress(id, addresses),
    server_id: id,
    cluster_id: CLUSTER_ID,
    name: DATABASE,
    prev_term: 1,
    prev_index: 1,
    prev_eid: FIRST_ENTRY,
    prev_data: [SCHEMA, {}],
    prev_election_timer: electionTimerMs,
  });
}

/** Rewrites an OVSDB file's header, for a server that restarts on another port or with another election timer. */
export function withSetup(
  file: Buffer,
  addresses: Readonly<Record<string, string>>,
  electionTimerMs: number,
): Buffer {
  const lineEnd = file.indexOf('\n') + 1;
  const [, length] = /^OVSDB CLUSTER (\d+) /.exec(file.toString('latin1', 0, lineEnd)) ?? [];
  const headerEnd = lineEnd + Number(length);
  const header = JSON.parse(file.toString('utf8', lineEnd, headerEnd)) as Header;
  return Buffer.concat([
    record({ ...header, ...ownAddress(header.server_id, addresses), prev_election_timer: electionTimerMs }),
    file.subarray(headerEnd),
  ]);
}

function ownAddress(
  id: string,
  addresses: Readonly<Record<string, string>>,
): Pick<Header, 'local_address' | 'prev_servers'> {
  return { local_address: addresses[id] ?? '', prev_servers: addresses };
}

function record(content: object): Buffer {
  const text = Buffer.from(`${JSON.stringify(content)}\n`);
  const sum = createHash('sha1').update(text).digest('hex');
  return Buffer.concat([Buffer.from(`OVSDB CLUSTER ${text.length} ${sum}\n`), text]);
}
