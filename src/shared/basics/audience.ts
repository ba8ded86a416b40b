/**
 * This file lets a message name a flag in a terminal, and a field in the window. A process serves one of the two for its
 * whole life, and its worker threads inherit that. Messages must be composed when they are needed, not on import.
 */

export type Audience = 'terminal' | 'window';

let present: Audience = 'terminal';

export const audience = (): Audience => present;

export function setAudience(to: Audience): void {
  present = to;
}

export function byAudience(words: Readonly<Record<Audience, string>>): string {
  return words[present];
}

/** Returns a flag in parentheses, to follow the name of its setting. The window's field has that name, and needs none. */
export function flagHint(flag: string): string {
  return byAudience({ terminal: ` (${flag})`, window: '' });
}
