import { duration } from '../basics/format';
import { nodeLetter } from '../basics/ids';
import { plainLine } from '../basics/plainLine';
import type { ClientCommand, CommandOutcome, Detour } from './clientCommand';

export interface OutcomeWords {
  readonly word: 'committed' | 'read' | 'refused' | 'unknown';
  readonly rest: string;
}

/** Formats an outcome as a headline and details: "committed" and "as entry 96 · E answered in 31 ms · …". */
export function outcomeInWords(
  { operation }: ClientCommand,
  outcome: CommandOutcome,
  nodes: number,
): OutcomeWords {
  const way = outcome.detours.map(detourInWords);
  if (outcome.status !== 'committed')
    return { word: outcome.status, rest: [plainLine(outcome.why), ...way].join(' · ') };
  const { index, answeredBy, tookMs, onDisk, value, missing } = outcome;
  const key = 'key' in operation ? plainLine(operation.key) : '';
  const answered = `${nodeLetter(answeredBy)} answered in ${duration(tookMs)}`;
  if (operation.type === 'get') {
    const found = value === null ? 'has no value' : `is ${value === '' ? 'empty' : plainLine(value)}`;
    return { word: 'read', rest: [`${key} ${found}`, `as of entry ${index}`, answered, ...way].join(' · ') };
  }
  return {
    word: 'committed',
    rest: [
      `as entry ${index}`,
      ...(missing ? [`${key} did not exist`] : []),
      answered,
      `${onDisk.length} of ${nodes} had it on disk`,
      ...way,
    ].join(' · '),
  };
}

function detourInWords({ node, why }: Detour): string {
  const letter = nodeLetter(node);
  return why === 'redirected' ? `${letter} redirected to the leader` : `${letter} did not confirm it`;
}
