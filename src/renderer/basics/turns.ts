export interface Turn {
  /** Whether nothing else has been requested since. For a reply that the user may no longer want. */
  readonly isLatest: () => boolean;
  /** Marks the reply as used, unless a later request's reply already is. For repeated reads of the same data. */
  readonly accept: () => boolean;
}

/** Returns a function to call before each request of one kind, because the lab may reply in any order. */
export function turns(): () => Turn {
  let latest = 0;
  let accepted = 0;
  return () => {
    const turn = ++latest;
    return {
      isLatest: () => turn === latest,
      accept: () => {
        accepted = Math.max(accepted, turn);
        return turn === accepted;
      },
    };
  };
}
