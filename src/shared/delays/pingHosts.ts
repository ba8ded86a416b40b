import { tooMany } from '../basics/limits';
import { RUN_START, type PingRun } from './pingLoss';
import type { PingLine } from './pingSeries';

const MAX_HOSTS = 10_000;
/** A line names its host within this many characters. */
const HEAD_LENGTH = 300;
/** Captures the host in any line of fping: a reply, a timeout, a summary or a row of times. */
const OF_FPING = /(?<!\S)(\S+)(?:\s+: (?:\[\d+\]|xmt\/|[\s\d.-]+$)| is (?:alive|unreachable))/;
/** Captures the sender of a reply in English. An address in brackets takes precedence over the name before it. */
const SENDER = /(?:\bfrom |\bip=|^Probing )(?:\S+ \()?([^\s()]+?)\)?[:,]?\s/;
const ADDRESS =
  /(?<![\w.:])(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f:]*::[\da-f:]*[\da-f]|(?:[\da-f]{1,4}:){7}[\da-f]+)/i;
/** Matches the command or the line that opens a run, on any system. */
const OPENING = /\bping/i;

/**
 * Groups the lines of ping output by the host that was pinged. Timeouts and summaries name none, and errors name a
 * router, so they go with the reply before them.
 *
 * @throws LabError `bad-file` for too many hosts
 */
export function linesByHost(runs: readonly PingRun[]): ReadonlyMap<string, readonly string[]> {
  const hosts = new Map<string, string[]>();
  let opening: readonly PingLine[] = [];
  for (const run of runs) {
    const end = run.lines.length - openingLength(run.lines);
    const lines = [...opening, ...run.lines.slice(0, end)];
    opening = run.lines.slice(end);
    const named = lines.map(hostIn);
    let host = named.find((name) => name !== undefined) ?? targetIn(lines);
    if (host === undefined) continue;
    for (const [at, { text }] of lines.entries()) {
      host = named[at] ?? host;
      const own = hosts.get(host) ?? [];
      own.push(text);
      hosts.set(host, own);
      if (hosts.size > MAX_HOSTS) throw tooMany('The file', MAX_HOSTS, 'hosts');
    }
  }
  return hosts;
}

/** Counts the lines at the end of a run that open the next one: its header, and the command before that. */
function openingLength(lines: readonly PingLine[]): number {
  if (!RUN_START.test(lines.at(-1)?.text ?? '')) return 0;
  const before = lines.at(-2);
  return before?.ms === null && OPENING.test(before.text) ? 2 : 1;
}

function hostIn({ text, ms }: PingLine): string | undefined {
  const head = text.slice(0, HEAD_LENGTH);
  const ofFping = OF_FPING.exec(head)?.[1];
  if (ofFping !== undefined || ms === null) return ofFping;
  return SENDER.exec(head)?.[1] ?? ADDRESS.exec(head)?.[0];
}

/** Returns the address that a run without replies was sent to. */
function targetIn(lines: readonly PingLine[]): string | undefined {
  return lines
    .flatMap(({ text }) => (OPENING.test(text) ? (ADDRESS.exec(text.slice(0, HEAD_LENGTH))?.[0] ?? []) : []))
    .at(-1);
}
