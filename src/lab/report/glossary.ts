import { facts, section } from '../../shared/blocks/blocks';

/** Terms and definitions for the report's glossary, matching docs/measuring.md. */
const WORDS: readonly (readonly [word: string, meaning: string])[] = [
  [
    'trial',
    'one fault injected into a stable cluster, observed until the cluster is stable again or the time cap is reached',
  ],
  ['stable', 'one leader, and every live follower has accepted a heartbeat of its term'],
  [
    'crash time',
    'when the fault was scheduled; the schedule is derived from the seed and does not depend on earlier trials',
  ],
  ['recovered', 'the last live follower has received the new leader’s first heartbeat'],
  ['downtime', 'recovered − crash time (the Raft paper’s definition, §9.3)'],
  ['terms used', 'new term − old term; 1 means that the first election succeeded'],
  ['failed term', 'a term that had a candidate but elected no leader'],
  ['split-vote rate', 'trials with at least one split term ÷ trials'],
  [
    'first-term split rate',
    'trials whose first term was split ÷ trials; comparable with theory’s per-term probability',
  ],
  [
    'contaminated',
    'a relevant timer, or the crash itself, was too late, or a vote was written too slowly; such trials are reported separately, never dropped',
  ],
  ['capped', 'not stable again by the time cap: its downtime is longer than that'],
  [
    '95% CI',
    'confidence interval; for a rate: Wilson; for a quantile: exact, from order statistics; for a mean: bootstrap; for a distribution: the Dvoretzky–Kiefer–Wolfowitz band',
  ],
];

export const GLOSSARY = section('Glossary', facts(WORDS));
