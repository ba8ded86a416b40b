import { LabError } from '../../../shared/basics/errors';
import { inSeries } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import type { LogStream } from '../logs/logStream';

const DATABASE = /(?<![a-z\d])(?:ovn)?(ic[-_]?)?(?:([ns])b(?:db)?|(north|south)bound)(?![a-z])/i;
const MOST_NAMED = 3;

/**
 * Rejects logs of several OVN databases, each of which is a separate Raft cluster on the same hosts.
 *
 * @throws LabError `bad-file`
 */
export function refuseSeveralDatabases(streams: readonly LogStream[]): void {
  const found = streams.flatMap((stream) =>
    databasesOf(stream).map((database) => ({ database, where: stream.source || stream.file })),
  );
  const databases = [...Map.groupBy(found, ({ database }) => database)].map(([database, own]) => {
    const places = [...new Set(own.map(({ where }) => where))];
    return `${database} (${places.slice(0, MOST_NAMED).join(', ')}${places.length > MOST_NAMED ? ', …' : ''})`;
  });
  if (databases.length < 2) return;
  throw new LabError(
    'bad-file',
    `These logs are from different OVN databases: ${plainLine(inSeries(databases))}. Each database is a separate cluster, so diagnose one at a time.`,
  );
}

/** Infers a stream's OVN databases from the log files that the server opened, or else its container name or path. */
function databasesOf({ kept, source, file }: LogStream): string[] {
  const opened = kept.flatMap(({ text }) => databaseIn(/\|opened log file .*?([^/]+)$/.exec(text)?.[1]));
  return opened.length > 0
    ? opened
    : [source, ...file.split(/[/\\]/).reverse()].flatMap(databaseIn).slice(0, 1);
}

function databaseIn(name = ''): string[] {
  const [found, ic, letter, word = ''] = DATABASE.exec(name) ?? [];
  const side = /^n/i.test(letter ?? word) ? 'northbound' : 'southbound';
  return found === undefined ? [] : [ic === undefined ? side : `IC ${side}`];
}
