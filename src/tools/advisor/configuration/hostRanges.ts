import { LabError } from '../../../shared/basics/errors';
import { MAX_INVENTORY_HOSTS, tooMany } from '../../../shared/basics/limits';

/** Captures the first and last values and the step of a range. An IPv6 address in brackets does not match. */
const RANGE = /\[(\d*|[a-z]):(\d+|[a-z])(?::(\d+))?\]/i;
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const MAX_PATTERN_LENGTH = 300;

/**
 * Lists the hosts that an entry of an Ansible inventory names, without their SSH port: `etcd[1:4]`, `n[01:09:2]`,
 * `db-[a:c]:2222`.
 *
 * @throws LabError for a range that is invalid or too large
 */
export function hostsNamedBy(pattern: string): string[] {
  if (pattern.length > MAX_PATTERN_LENGTH) return [pattern];
  const range = RANGE.exec(pattern);
  if (range === null) {
    const malformed = /\[[^:\]]*:?\w*\]/.exec(pattern);
    if (malformed !== null) throw invalidRange(malformed[0]);
    return [pattern.replace(/^([^:]*):\d+$/, '$1')];
  }
  const start = pattern.slice(0, range.index);
  const endings = hostsNamedBy(pattern.slice(range.index + range[0].length));
  const values = valuesOf(range);
  checkHostCount(values.length * endings.length);
  return values.flatMap((value) => endings.map((ending) => start + value + ending));
}

export function checkHostCount(count: number): void {
  if (count > MAX_INVENTORY_HOSTS) throw tooMany('This inventory', MAX_INVENTORY_HOSTS, 'hosts');
}

function valuesOf([range, first = '', last = '', stride = '1']: RegExpExecArray): string[] {
  const isAlphabetic = /^[a-z]{2}$/i.test(first + last);
  const numberOf = (bound: string): number => (isAlphabetic ? LETTERS.indexOf(bound) : Number(bound));
  const from = numberOf(first);
  const step = Number(stride);
  const length = Math.floor((numberOf(last) - from) / step) + 1;
  if (!Number.isFinite(length) || length < 1) throw invalidRange(range);
  checkHostCount(length);
  return Array.from({ length }, (_, at) => from + at * step).map((value) =>
    isAlphabetic ? LETTERS.charAt(value) : String(value).padStart(first.length, '0'),
  );
}

function invalidRange(range: string): LabError {
  return new LabError(
    'bad-file',
    `${JSON.stringify(range)} is not a range of hosts. Write one such as [1:5], [01:09:2] or [a:c].`,
  );
}
