import { duration } from '../basics/format';
import { nodeLetter } from '../basics/ids';
import { plainLine } from '../basics/plainLine';
import type { ClientCommand, CommandOutcome, Detour, Operation } from './clientCommand';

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
  const way = detoursInWords(operation, outcome);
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

/** Whether a command succeeded only after a node had failed to execute it, which its answer must say first. */
export function neededRetry({ status, detours }: CommandOutcome): boolean {
  return status === 'committed' && detours.some(({ why }) => why !== 'redirected');
}

/** Says why each node that was asked in vain did not answer, in the order in which the nodes were asked. */
export function detoursInWords(operation: Operation, { detours }: CommandOutcome): string[] {
  return [...new Set(detours.map((detour) => `${nodeLetter(detour.node)} ${reasonOf(operation, detour)}`))];
}

function reasonOf({ type }: Operation, { why, isCutOff }: Detour): string {
  if (why === 'redirected') return 'redirected it';
  if (isCutOff) return `could not ${type === 'get' ? 'read' : 'commit'} it without a majority`;
  return why === 'declined' ? 'declined it' : 'did not confirm it';
}
