import type { Gap } from './member';
import type { Part } from './writers';

/** Matches the rotation number in a log file name: `etcd.log.2.gz`, `etcd.2.log`, or the kubelet's `2.log`. */
const FILE_NUMBER = /\.(\d{1,3})(?:\.gz)?$|(?:\.|(?<=^|[/\\]))(\d{1,3})(?=\.log(?:\.gz)?$)|\.gz$/;

/** Returns the gaps between one member's files and excerpts. Files count as consecutive only if their names show it. */
export function gapsIn(parts: readonly Part[]): Gap[] {
  const timed = parts
    .flatMap(({ stream, span, lines }) => (span === null ? [] : { stream, lines, ...span }))
    .sort((a, b) => a.fromMs - b.fromMs);
  const gaps: Gap[] = parts.flatMap(({ cuts }) => cuts);
  let last = timed[0];
  for (const next of timed) {
    if (last === undefined || next.toMs <= last.toMs) continue;
    const gap = { fromMs: last.toMs, toMs: next.fromMs };
    const isExcerpted =
      last.stream === next.stream && last.lines.at(-1)?.kept.excerpt !== next.lines[0]?.kept.excerpt;
    const steps = isExcerpted ? null : stepsBetween(last.stream.file, next.stream.file);
    if (gap.toMs > gap.fromMs && (steps ?? Infinity) > 1)
      gaps.push(steps === null ? gap : { ...gap, missingBetween: [last.stream.file, next.stream.file] });
    last = next;
  }
  return gaps.sort((a, b) => a.fromMs - b.fromMs);
}

/** Returns how many rotations apart two log files are, or null if they are not in the same series. */
function stepsBetween(earlier: string, later: string): number | null {
  if (/prev(?:ious)?(?![a-z])[^/\\]*$/i.test(earlier)) return 1;
  if (earlier.replace(FILE_NUMBER, '') !== later.replace(FILE_NUMBER, '')) return null;
  const numberOf = (file: string): number => Number(FILE_NUMBER.exec(file)?.slice(1).join('') ?? 0);
  return Math.abs(numberOf(earlier) - numberOf(later));
}
