import { sharesInWords, WINS_ABOUT, type WhoWins } from '../results/whoWins';
import type { Cell, Value } from './blocks';

/** Builds the facts that say who wins: the sentence on a preference, if any, and then the shares. */
export function winRows(wins: WhoWins | null, name = 'Who wins'): (readonly [Cell, Cell])[] {
  if (wins === null) return [];
  const title = { text: name, tip: WINS_ABOUT };
  if (wins.preference === null) return [[title, winCell(wins)]];
  return [
    [title, wins.preference],
    [{ text: 'of all elections', isMinor: true }, sharesInWords(wins)],
  ];
}

/** Builds the content of `winRows` as one cell of a table. */
export function winCell(wins: WhoWins): Value {
  const shares = sharesInWords(wins);
  return wins.preference === null
    ? { text: shares, detail: 'of all elections' }
    : { text: wins.preference, detail: `of all elections: ${shares}` };
}
