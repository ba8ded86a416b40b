import { SCREEN_NAMES, type Screen } from '../state/view/viewStore';

/**
 * A location in the UI as stored in the URL hash: a screen, and the item open on it (a run, a sweep and cell, "logs").
 */
export interface Place {
  readonly screen: Screen;
  readonly open: readonly string[];
}

/** Formats a location as a URL hash, e.g. "#/runs/2026-05-04T10-00-00Z-lan". Empty for the default Live screen. */
export function hashOf({ screen, open }: Place): string {
  return screen === 'live' && open.length === 0
    ? ''
    : `#/${[screen, ...open].map(encodeURIComponent).join('/')}`;
}

/** Parses a URL hash into a location. Falls back to the Live screen if the hash names no known screen. */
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
