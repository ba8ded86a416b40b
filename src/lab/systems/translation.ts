import type { Fact, Role } from '../../shared/cluster/facts';

/** A pattern in a member's log, and its translation into node events, which may update the member's state. */
export type Translation<State> = readonly [
  words: RegExp,
  read: (found: readonly string[], state: State) => readonly Fact[],
];

/** Applies the first translation that matches. Returns null if none does. */
export function translate<State>(
  message: string,
  translations: readonly Translation<State>[],
  state: State,
): { readonly facts: readonly Fact[] } | null {
  for (const [words, read] of translations) {
    const found = words.exec(message);
    if (found !== null) return { facts: read(found.slice(1), state) };
  }
  return null;
}

export function startsElection([term]: readonly string[], state: { role: Role; term: number }): Fact[] {
  state.role = 'candidate';
  state.term = Number(term);
  return [
    { type: 'timerFired', timer: 'election', deadlineMs: 0, lateMs: 0 },
    { type: 'roleChanged', role: 'candidate', term: state.term, reason: 'electionTimeout' },
  ];
}
