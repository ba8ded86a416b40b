export interface PingLoss {
  readonly sent: number;
  readonly lost: number;
  /** True if ping reported the counts itself; false if any were inferred from sequence numbers or timeouts. */
  readonly isFromSummary: boolean;
}

export interface PingLine {
  readonly text: string;
  readonly isAnswer: boolean;
}

/** Captures the packets sent and received in a ping summary. Relies on commas, not words, because ping is localized. */
const UNIX_SUMMARY = /(?:^|\s)(\d+) [^\d,]+, (\d+) [^\d,]+,.{0,200}\d ?%/;
const WINDOWS_SUMMARY = /= (\d+)[,，][^=]+= (\d+)[,，][^=]+= \d+/;
const FPING_SUMMARY = /xmt\/rcv\/%(?:loss|return) = (\d+)\/(\d+)/;

const RUN_START = /\bH?PING6?[ (]/;
const SEQUENCE = /(?:\bicmp_[sr]eq[= ]|\bseq=| : \[)(\d+)/;
const HOST = /(?<!\S)(\S+)\s+: \[\d+\]|(?:\bfrom |\bip=)(\S+)/;
const TIMEOUT =
  /timed out|general failure|transmit failed|no response|is unreachable|Zeitüberschreitung|d.attente de la demande|espera agotado|richiesta scaduta|esgotado o tempo|请求超时/i;
/** Matches replies like `Reply from 10.0.0.1: Destination host unreachable.`, which Windows counts as received. */
const ERROR_REPLY = /^\D+ \d+(?:\.\d+){3} ?: \D+$/;
/** Sequence numbers have 16 bits. A larger decrease than this is a wraparound, not a reordered reply. */
const WRAP = 32_768;

/** Totals the packet loss over all ping runs in a file. Returns null if the lines give no information on loss. */
export function lossInPing(lines: readonly PingLine[]): PingLoss | null {
  const runs: (PingLoss | null)[] = [];
  let run: PingLine[] = [];
  for (const line of lines) {
    const summary = summaryIn(line.text, run);
    if (summary !== null || RUN_START.test(line.text)) {
      runs.push(summary ?? countedIn(run));
      run = [];
    } else run.push(line);
  }
  return totalOf([...runs, countedIn(run)].filter((loss) => loss !== null));
}

function totalOf(parts: readonly PingLoss[]): PingLoss | null {
  const sent = parts.reduce((sum, part) => sum + part.sent, 0);
  const lost = parts.reduce((sum, part) => sum + part.lost, 0);
  return sent === 0 ? null : { sent, lost, isFromSummary: parts.every((part) => part.isFromSummary) };
}

function summaryIn(text: string, run: readonly PingLine[]): PingLoss | null {
  const ofWindows = WINDOWS_SUMMARY.exec(text);
  const found =
    ofWindows ?? FPING_SUMMARY.exec(text) ?? (SEQUENCE.test(text) ? null : UNIX_SUMMARY.exec(text));
  if (found === null) return null;
  const [sent, received] = [Number(found[1]), Number(found[2])];
  const errors = ofWindows === null ? 0 : run.filter((line) => ERROR_REPLY.test(line.text)).length;
  return { sent, lost: Math.min(sent, Math.max(0, sent - received) + errors), isFromSummary: true };
}

function countedIn(run: readonly PingLine[]): PingLoss | null {
  if (run.some(({ text }) => SEQUENCE.test(text))) return gapsIn(run);
  const lost = run.filter(({ text }) => TIMEOUT.test(text) || ERROR_REPLY.test(text)).length;
  const answered = run.filter(({ isAnswer }) => isAnswer).length;
  return lost === 0 ? null : { sent: lost + answered, lost, isFromSummary: false };
}

interface Series {
  first: number;
  last: number;
  readonly answered: Set<number>;
}

function gapsIn(run: readonly PingLine[]): PingLoss | null {
  const all: Series[] = [];
  const current = new Map<string, Series>();
  const hostIn = ({ text, isAnswer }: PingLine): string | undefined => {
    const [, ofFping, ofAnswer] = HOST.exec(text) ?? [];
    return ofFping ?? (isAnswer ? ofAnswer : undefined);
  };
  // A timeout names no host, and an error names the router that sent it.
  let host = run.map(hostIn).find((name) => name !== undefined) ?? '';
  for (const line of run) {
    const number = Number(SEQUENCE.exec(line.text)?.[1]);
    if (Number.isNaN(number)) continue;
    host = hostIn(line) ?? host;
    let series = current.get(host);
    if (
      series === undefined ||
      series.last - number > WRAP ||
      (line.isAnswer && series.answered.has(number))
    ) {
      series = { first: number, last: number, answered: new Set() };
      current.set(host, series);
      all.push(series);
    }
    series.first = Math.min(series.first, number);
    series.last = Math.max(series.last, number);
    if (line.isAnswer) series.answered.add(number);
  }
  return totalOf(
    all.map(({ first, last, answered }) => {
      const sent = last - first + 1;
      return { sent, lost: sent - answered.size, isFromSummary: false };
    }),
  );
}
