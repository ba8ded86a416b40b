import { byAudience } from '../basics/audience';
import type { ClusterSettings } from '../cluster/settings';
import { SYSTEMS, type SystemId } from '../systems';
import type { ElectionRules } from '../systems/elections';
import { blocksOf, code, text, type Block } from './blocks';

/** This file words what a deaf leader costs a design without CheckQuorum, which the figures of crashes do not show. */

const DEAF = 'A deaf leader still sends, but receives nothing.';
const COST = 'a deaf leader blocks every write';

/** @param command the command line for the table of failures, which the window does not show */
export function deafLeaderBlocks(
  { checkQuorum }: Pick<ClusterSettings, 'checkQuorum'>,
  command: string | null,
): Block[] {
  if (checkQuorum) return [];
  const table = byAudience({
    terminal: 'To see it, run:',
    window: `${DEAF} To see that, open the view “Failures” on Live.`,
  });
  return blocksOf(text(`Without CheckQuorum, ${COST} for good. ${table}`), command !== null && code(command));
}

/** A real system may close the connections of a deaf leader in the end, so this claims no more than its model shows. */
export function deafLeaderOfSystem(system: SystemId, { stepsDown }: ElectionRules): string | null {
  return stepsDown === null
    ? `${SYSTEMS[system].name} is modelled without CheckQuorum, so ${COST} for as long as its followers hear from it. ${DEAF}`
    : null;
}
