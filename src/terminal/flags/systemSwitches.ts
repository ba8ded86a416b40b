import { LabError } from '../../shared/basics/errors';
import { TRAIT_KEYS, type Traits } from '../../shared/cluster/traits';
import { SETTINGS, type SWITCHES } from '../../shared/settings/settings';
import { SYSTEMS, type SystemId } from '../../shared/systems';
import { hasOwnTraits } from '../../shared/systems/support';
import { typedName } from '../commandLine/words';

/** @throws LabError `bad-argument`, naming the alternative, unless the system's defaults have the switch as wanted */
export function requireSwitch(system: SystemId, key: (typeof SWITCHES)[number], wanted: boolean): void {
  const { name, installed, preVoteOff } = SYSTEMS[system];
  if (installed.timing[key] === wanted) return;
  const flag = wanted ? typedName(key) : typedName(key).replace('--', '--no-');
  throw new LabError(
    'bad-argument',
    key === 'preVote' && preVoteOff !== undefined
      ? `${flag}: ${name} has PreVote on by default. For a cluster without it, run raft-lab advise --for ${system} --present '${preVoteOff}'.`
      : `${flag}: ${SETTINGS[key].label} is always ${wanted ? 'off' : 'on'} in the model of ${name}. To see its effect on the built-in nodes, run raft-lab predict ${flag}.`,
  );
}

/** @throws LabError `bad-argument` if a flag states a trait, because a system has its own */
export function refuseTraits(
  system: SystemId,
  flags: Readonly<Record<keyof Traits, string | undefined>>,
): void {
  const key = TRAIT_KEYS.find((trait) => flags[trait] !== undefined);
  if (key !== undefined) throw new LabError('bad-argument', `${typedName(key)}: ${hasOwnTraits(system)}`);
}
