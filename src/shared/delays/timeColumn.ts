/** What a column's header says of its values. */
export interface TimeHeader {
  /** How clearly a header names a duration: 0 is not at all, 3 has a word for it and a unit. */
  readonly rank: number;
  /** In ms; null where the header names none. */
  readonly unitMs: number | null;
  readonly isRoundTrip: boolean;
  /** May it be when something was, not how long it took? */
  readonly mayBeMoment: boolean;
  /** It names numbers that are never delays, such as ports. */
  readonly isOtherNumber: boolean;
}

const UNITS_MS: Readonly<Record<string, number>> = {
  ns: 1e-6,
  nanos: 1e-6,
  nanoseconds: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  μs: 1e-3,
  usec: 1e-3,
  micros: 1e-3,
  microseconds: 1e-3,
  ms: 1,
  msec: 1,
  millis: 1,
  milliseconds: 1,
  s: 1000,
  sec: 1000,
  secs: 1000,
  seconds: 1000,
};
const DURATIONS =
  /\b(?:rtts?|latency|latencies|delays?|pings?|durations?|elapsed|round ?trips?|one ?way|fsyncs?|took|response ?times?)\b/;
const ROUND_TRIPS = /\b(?:rtts?|pings?|round ?trips?)\b/;
/** Moments and limits, which have units too. */
const NOT_TAKEN = /\b(?:timestamps?|epoch|dates?|clock|start(?:ed)?|end(?:ed)?|at|timeout|interval|uptime)\b/;
const OTHER_NUMBERS =
  /\b(?:pid|port|line|lineno|seq|id|index|term|ttl|bytes|size|count|status|code|timestamp|epoch|year)$/;

/** Of a header such as `rtt_us`, `latency (ms)`, `roundTripSeconds`. */
export function timeHeaderOf(header: string): TimeHeader {
  const words = header
    .replaceAll(/([a-zµμ])([A-Z])|['’]s\b/g, '$1 $2')
    .toLowerCase()
    .replaceAll(/[^a-zµμ0-9]+/g, ' ')
    .trim();
  const unit = words.split(' ').findLast((word) => Object.hasOwn(UNITS_MS, word));
  const unitMs = unit === undefined ? null : (UNITS_MS[unit] ?? null);
  const isDuration = DURATIONS.test(words);
  const isTime = /\btime\b/.test(words);
  const named = isDuration ? 2 : Number(isTime);
  return {
    rank: NOT_TAKEN.test(words) ? 0 : named + Number(unitMs !== null),
    unitMs,
    isRoundTrip: ROUND_TRIPS.test(words),
    mayBeMoment: isTime && !isDuration,
    isOtherNumber: OTHER_NUMBERS.test(words),
  };
}
