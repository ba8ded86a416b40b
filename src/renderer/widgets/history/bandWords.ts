import { count } from '../../basics/format';
import type { Band, BandRole } from '../../state/cluster/bands';

export const ROLE_NAMES: Readonly<Record<BandRole, string>> = {
  leader: 'leader',
  oldLeader: 'old leader',
  minorityLeader: 'leader without a majority',
  candidate: 'candidate',
  preCandidate: 'pre-candidate',
  follower: 'follower',
  learner: 'learner',
  changing: 'changing roles',
  down: 'down',
  paused: 'paused',
};

/** Describes a band in full, e.g. "leader, term 3" or "candidate, terms 2–147". */
export function bandWords(band: Band): string {
  return band.role === 'down' ? 'down' : `${ROLE_NAMES[band.role]}, ${termWords(band)}`;
}

/** Returns the possible labels of a band, longest first. */
export function bandLabels(band: Band): readonly string[] {
  const { role } = band;
  const numbers = termNumbers(band);
  if (role === 'down' || role === 'paused') return [role];
  if (role === 'follower') return [termWords(band), numbers];
  const labels = [bandWords(band), `${ROLE_NAMES[role]}, ${numbers}`, numbers];
  return role === 'oldLeader' ? [`old leader, still in ${termWords(band)}`, ...labels] : labels;
}

function termWords(band: Band): string {
  return `${band.term === band.lastTerm ? 'term' : 'terms'} ${termNumbers(band)}`;
}

function termNumbers({ term, lastTerm }: Band): string {
  return term === lastTerm ? count(term) : `${count(term)}–${count(lastTerm)}`;
}
