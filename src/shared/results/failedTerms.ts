import type { FailedTermClass } from './trialRecord';

export const FAILED_TERM_IN_WORDS: Readonly<
  Record<FailedTermClass, { readonly name: string; readonly meaning: string }>
> = {
  split: {
    name: 'split',
    meaning:
      'live voters that could have formed a majority divided their votes among two or more candidates, so none won',
  },
  preempted: {
    name: 'preempted',
    meaning: 'a higher term, or the candidate’s crash, ended the term while a candidate could still have won',
  },
  refused: { name: 'refused', meaning: 'a candidate lost because enough voters’ logs were more up to date' },
  noQuorum: { name: 'no quorum', meaning: 'too few voters were reachable' },
  lost: {
    name: 'lost',
    meaning: 'votes or requests were lost on the network; without the loss a candidate would have won',
  },
};

export const FAILED_TERM_CLASSES = [
  'split',
  'preempted',
  'refused',
  'noQuorum',
  'lost',
] as const satisfies readonly FailedTermClass[];
