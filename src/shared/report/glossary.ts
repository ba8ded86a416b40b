import { facts, section } from '../blocks/blocks';
import { VERDICT_TERMS, type Term } from '../blocks/verdictTerms';

/** Terms and definitions for the report's glossary, matching docs/glossary.md and docs/measuring.md. */
const WORDS: readonly Term[] = [
  ['experiment', 'the settings, the kind of trial and the number of trials; a run is its stored result'],
  ['sweep', 'an experiment repeated for every combination of several settings; each combination is a cell'],
  ['engine', 'what runs the trials: real processes, or a simulation in virtual time'],
  ['built-in node', 'Raft Lab’s own Raft server'],
  [
    'fast mode',
    'a way of measuring in which many real clusters share a few processes; a charged write takes a set time instead of waiting for the disk',
  ],
  ['conditions', 'settings of single nodes or links, and faults, that apply in every trial'],
  [
    'range',
    'the minimum and maximum between which a node draws each election timeout; its width is their difference',
  ],
  ['design', 'what can be decided about a cluster: the timeouts, the heartbeat, PreVote and CheckQuorum'],
  ['jitter', 'the most by which a link’s delay differs from its latency, in either direction'],
  ['site', 'a zone, data centre or region'],
  ['stall', 'a period in which a process makes no progress, such as a garbage collection pause'],
  [
    'PreVote, CheckQuorum',
    'with PreVote, a node starts an election only if a majority would vote for it; with CheckQuorum, a leader that hears from no majority steps down',
  ],
  ['lease', 'the period after a heartbeat in which followers help elect no other leader'],
  [
    'trial',
    'one disturbance, such as a crash, of a stable cluster, observed until the cluster is stable again or the time cap is reached',
  ],
  ['stable', 'one leader, and every live follower has accepted a heartbeat of its term'],
  [
    'crash time',
    'when the fault was scheduled; the schedule is derived from the seed and does not depend on earlier trials',
  ],
  ['recovered', 'the last live follower has received the new leader’s first heartbeat'],
  ['downtime', 'recovered − crash time (the Raft paper’s definition, §9.3)'],
  ['p50, p99', 'the value that 50% or 99% of trials stay under; p50 is the median'],
  ['terms used', 'new term − old term; 1 means that the first election succeeded'],
  ['failed term', 'a term that had a candidate but elected no leader'],
  ['split vote', 'a term in which candidates divide the votes and none gets a majority'],
  ['split-vote rate', 'trials with at least one split term ÷ trials'],
  [
    'first-term split rate',
    'trials whose first term was split ÷ trials; comparable with theory’s per-term probability',
  ],
  ['spurious election', 'an election against a leader that is alive and connected to a majority'],
  ...VERDICT_TERMS,
  ['option', 'in a table of ranges, one of several that tie for best'],
  ['offered', 'a change beyond the timeouts that is predicted to help'],
  ['pause survived', 'the longest pause of the leader that causes no election'],
  [
    'in doubt',
    'trials that may describe a busy machine or the time cap more than the settings; no row then counts as best',
  ],
  [
    'contaminated',
    'a relevant timer, or the crash itself, was too late, or a vote was written too slowly; such trials are reported separately, never dropped, and the others are clean',
  ],
  ['capped', 'not stable again by the time cap: its downtime is longer than that'],
  [
    '95% CI',
    'confidence interval; for a rate: Wilson; for a quantile: exact, from order statistics; for a mean: bootstrap; for a distribution: the Dvoretzky–Kiefer–Wolfowitz band',
  ],
];

export const GLOSSARY = section('Glossary', facts(WORDS));

/** Builds a glossary of only these terms. */
export const glossaryOf = (terms: readonly string[]) =>
  section('Glossary', facts(WORDS.filter(([word]) => terms.includes(word))));
