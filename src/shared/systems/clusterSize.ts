import { withoutComments } from './withoutComments';

const EXPECTED = /bootstrap[-_]expect["']?\s*[=: ]\s*["']?(\d+)/i;
const LISTED = /(?:initial[-_]cluster|controller[._]quorum[._]voters)["']?\s*[=: ]\s*["']?([^\s"']+)/i;

/** Returns the number of voters stated in a configuration, or null if it gives no reliable number. */
export function clusterSizeIn(configuration: string): number | null {
  const text = withoutComments(configuration);
  const expected = Number(EXPECTED.exec(text)?.[1] ?? 0);
  if (expected > 0) return expected;
  // Ignore lists of fewer than 3: in a cluster that grew, early members list only themselves and their predecessors.
  const listed = LISTED.exec(text)?.[1]?.split(',').length ?? 0;
  return listed >= 3 ? listed : null;
}
