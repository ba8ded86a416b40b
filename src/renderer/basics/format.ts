export * from '../../shared/basics/format';

/** The time of day with milliseconds, local: "12:04:31.204". */
export function timeOfDay(wallMs: number): string {
  const date = new Date(wallMs);
  const two = (n: number) => String(n).padStart(2, '0');
  return `${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())}.${String(date.getMilliseconds()).padStart(3, '0')}`;
}

export function ordinal(n: number): string {
  const teens = n % 100 >= 11 && n % 100 <= 13;
  const ending = teens ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th');
  return `${n}${ending}`;
}

const DAY = { month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit' } as const;
const thisYear = new Intl.DateTimeFormat(undefined, DAY);
const earlier = new Intl.DateTimeFormat(undefined, { ...DAY, year: 'numeric' });

/** Formats an ISO 8601 time as local date and time ("May 4, 10:00"), adding the year unless it is the current one. */
export function dayAndTime(startedAt: string): string {
  const date = new Date(startedAt);
  return (date.getFullYear() === new Date().getFullYear() ? thisYear : earlier).format(date);
}

const LONGEST_NAME = 22;

/** Shortens long member names by removing their shared domain and then their start, since names differ at the end. */
export function shortNames(names: readonly string[]): string[] {
  if (names.every(({ length }) => length <= LONGEST_NAME)) return [...names];
  const [first = ''] = names;
  const endings = [...first.matchAll(/\.(?=\D)/g)].map(({ index }) => first.slice(index));
  const domain = endings.find((ending) => names.every((name) => name.endsWith(ending))) ?? '';
  return names
    .map((name) => name.slice(0, name.length - domain.length))
    .map((name) => (name.length > LONGEST_NAME ? `…${name.slice(1 - LONGEST_NAME)}` : name));
}
