import { LabError } from '../../../shared/basics/errors';
import { inSeries } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import type { LogStream } from '../logs/logStream';

/** Captures the ID of an etcd member's own cluster, from a field or from the text of its startup. */
const CLUSTER_ID = /(?:[ "[]cluster-id(?:": ?|=)"?|\b(?:in|to) cluster )([0-9a-f]{12,16})\b/;
const MOST_NAMED = 3;

/**
 * Rejects logs with several cluster IDs. Their members may have the same names, but their terms are unrelated.
 *
 * @throws LabError `bad-file`
 */
export function refuseSeveralClusterIds(streams: readonly LogStream[]): void {
  const firstSeen = new Map<string, string>();
  for (const { file, line, text } of streams.flatMap(({ kept }) => kept)) {
    const id = CLUSTER_ID.exec(text)?.[1];
    if (id !== undefined && !firstSeen.has(id)) firstSeen.set(id, `${id} (from ${file}:${line})`);
  }
  if (firstSeen.size < 2) return;
  const named = plainLine(inSeries([...firstSeen.values()].slice(0, MOST_NAMED)));
  throw new LabError(
    'bad-file',
    `These logs are from different clusters, with the IDs ${named}. A restore from a snapshot also starts a new cluster. Diagnose one cluster at a time.`,
  );
}
