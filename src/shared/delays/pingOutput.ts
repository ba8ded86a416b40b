import { MAX_TABLE_CELLS, tooMany } from '../basics/limits';
import { LabError } from '../basics/errors';
import { percent, plural } from '../basics/format';
import { withDecimalPoint } from '../basics/numberFormat';
import { durationMs } from '../basics/quantity';
import { listed, type DelayRole, type Measured } from './measured';
import { lossInPing, type PingLoss } from './pingLoss';

/**
 * One answer to a ping: `64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=15.2 ms`, `Antwort von …: Bytes=32 Zeit<1ms
 * TTL=57` on Windows, `… ttl=64 … rtt=7.8 ms` of hping, `10.0.0.2 : [0], 84 bytes, 0.32 ms (…)` of fping.
 */
const ANSWER =
  /(?:^(?=.*[sr]eq=\d).*?\b(?:ttl|hlim)=\d+\s.*?[=<]|[=<](?=[\d.,]+\s*ms\s+ttl=)|\[\d+\],.*?\bbytes, |\bis alive \()([\d.,]+)\s*(ms|us|µs|s)\b/i;
/** `Reply from 2001:db8::1: time<1ms` on Windows, `Probing 10.0.0.2:80/tcp - Port is open - time=15.2ms` of tcping. */
const ANSWER_FROM =
  /(?:(?::[\da-f]{0,4}){3}: \S+?|^Probing (?!.*No response).* time)[=<]([\d.,]+)\s*(ms)\s*$/i;
/** `10.0.0.2 : 15.2 16.0 - 15.5`: one host's answers in ms, from `fping -C`. */
const ANSWERS_IN_ROW = /^\S+\s+:(?!\s+\d+\s*$)(\s[\s\d.-]+)$/;
/** Spares long tables the patterns above. */
const MAY_BE_PING = /ping|ttl=|hlim=|\s:\s|is alive|[=<][\d.,]+\s*ms|min\/avg|Loss%/i;
/** A longer line is no answer, and the patterns above would take quadratic time on it. */
const MAX_ANSWER_LENGTH = 1000;
const DUPLICATE = /\(DUP!\)|^DUP!|: duplicate for \[/;

/** `4 KiB <<< . (ext4 /dev/sda1): request=2 time=417.5 us` */
const DISK_REQUEST = /\brequest=\d+ time=([\d.]+ (?:ns|us|ms|s))\s*$/;
/** The end of what `ping -q` prints, and the head of a table of mtr. */
const SUMMARY = /\bmin\/avg\/max\b|\bLoss%.{0,100}\bAvg\b.{0,100}\bBest\b/;

/** The round trips that ping, hping, fping or tcping printed. Null for any other text. @throws LabError `bad-file` */
export function readPingOutput(text: string, role: DelayRole): Measured | null {
  if (!MAY_BE_PING.test(text)) return null;
  const all = text.split(/\r\n|\n|\r/);
  const lines = all.filter((line) => !DUPLICATE.test(line));
  const { valuesMs, loss } = answersInRows(lines) ?? answersInLines(lines);
  if (valuesMs.length === 0) {
    if (SUMMARY.test(text) || (loss?.isFromSummary === true && /\bping/i.test(text))) throw noAnswers(loss);
    return null;
  }
  const { delay, facts, notes } = listed(valuesMs);
  const duplicates = all.length - lines.length;
  return {
    delay,
    facts: { ...facts, ...(loss !== null && role === 'latency' && { loss: oneWayLoss(loss) }) },
    isRoundTrip: true,
    what: plural(valuesMs.length, 'ping response'),
    notes: [
      ...notes,
      ...(loss !== null && loss.lost > 0 ? [lossInWords(loss)] : []),
      ...(duplicates > 0 ? [`${plural(duplicates, 'duplicate')} skipped`] : []),
    ],
  };
}

interface Answers {
  readonly valuesMs: readonly number[];
  readonly loss: PingLoss | null;
}

/** Without -q, `fping -C` prints each answer on a line of its own as well. */
function answersInRows(lines: readonly string[]): Answers | null {
  let total = 0;
  const cells = lines.flatMap((line) => {
    const row =
      ANSWERS_IN_ROW.exec(line)?.[1]
        ?.trim()
        .split(/\s+/, MAX_TABLE_CELLS + 1) ?? [];
    total += row.length;
    if (total > MAX_TABLE_CELLS) throw tooMany('The file', MAX_TABLE_CELLS, 'cells');
    return row.every((cell) => /^(?:\d+(?:\.\d+)?|-)$/.test(cell)) ? row : [];
  });
  const valuesMs = cells.filter((cell) => cell !== '-').map(Number);
  const loss = { sent: cells.length, lost: cells.length - valuesMs.length, isFromSummary: true };
  return valuesMs.length === 0 ? null : { valuesMs, loss };
}

function answersInLines(lines: readonly string[]): Answers {
  const times = lines.map((line) => {
    if (line.length > MAX_ANSWER_LENGTH) return null;
    const [, amount, unit = ''] = ANSWER.exec(line) ?? ANSWER_FROM.exec(line) ?? [];
    return amount === undefined ? null : durationMs(withDecimalPoint(amount) + unit);
  });
  return {
    valuesMs: times.filter((ms) => ms !== null),
    loss: lossInPing(lines.map((text, at) => ({ text, isAnswer: times[at] !== null }))),
  };
}

/** A ping is answered only if neither of its two packets is lost. */
function oneWayLoss({ sent, lost }: PingLoss): number {
  return 1 - Math.sqrt(1 - lost / sent);
}

function lossInWords(loss: PingLoss): string {
  const { sent, lost, isFromSummary } = loss;
  const source = isFromSummary ? '' : ', counted from missing responses';
  return `${lost} of ${sent} lost (${percent(lost / sent)}${source}), which is ${percent(oneWayLoss(loss))} each way`;
}

function noAnswers(loss: PingLoss | null): LabError {
  return new LabError(
    'bad-file',
    loss !== null && loss.lost === loss.sent
      ? `None of the ${loss.sent} pings was answered. Check that the host is reachable and allows ICMP.`
      : 'The file has only averages. The time of each response is needed: run ping without -q.',
  );
}

/** How long a disk took for each request of ioping. Null for any other text. */
export function readIopingOutput(text: string): Measured | null {
  if (!text.includes('request=')) return null;
  const valuesMs = text
    .split(/\r\n|\n|\r/)
    .flatMap((line) => durationMs(DISK_REQUEST.exec(line)?.[1] ?? '') ?? []);
  if (valuesMs.length === 0) return null;
  return { ...listed(valuesMs), isRoundTrip: false, what: plural(valuesMs.length, 'ioping request') };
}
