import { SCREEN_NAMES, type Screen } from '../state/view/viewStore';

/** Where the window is, as its address has it: a screen, and what is open there ("a run", "a sweep, a cell", "logs"). */
export interface Place {
  readonly screen: Screen;
  readonly open: readonly string[];
}

/** "#/runs/2026-05-04T10-00-00Z-lan"; empty for the live cluster with its charts, with which a window begins. */
export function hashOf({ screen, open }: Place): string {
  return screen === 'live' && open.length === 0
    ? ''
    : `#/${[screen, ...open].map(encodeURIComponent).join('/')}`;
}

/** The place of a hash; the live cluster where there is none. */
export function placeOf(hash: string): Place {
  const [screen, ...open] = hash.replace(/^#\//, '').split('/').map(decoded);
  const known = SCREEN_NAMES.find((name) => name === screen);
  return known === undefined ? { screen: 'live', open: [] } : { screen: known, open };
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
