export interface TimeHeader {
  /** How strongly the header indicates a duration, from 0 (not at all) to 3 (a duration word and a unit). */
  readonly rank: number;
  /** The header's time unit in ms, or null if it names no unit. */
  readonly unitMs: number | null;
  readonly isRoundTrip: boolean;
  /** Whether the column may hold points in time instead of durations, as with the header "time". */
  readonly mayBeMoment: boolean;
  /** Whether the header names numbers that are never delays, such as ports. */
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
/** Matches headers of timestamps and limits, which have time units but are not measured durations. */
const NOT_TAKEN = /\b(?:timestamps?|epoch|dates?|clock|start(?:ed)?|end(?:ed)?|at|timeout|interval|uptime)\b/;
const OTHER_NUMBERS =
  /\b(?:pid|port|line|lineno|seq|id|index|term|ttl|bytes|size|count|status|code|timestamp|epoch|year)$/;

/** Analyzes a column header such as `rtt_us`, `latency (ms)` or `roundTripSeconds`. */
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
