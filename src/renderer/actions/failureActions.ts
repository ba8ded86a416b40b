import { EarOff, HardDrive, Link2Off, Skull, Undo2, Unplug, Waypoints } from '@lucide/vue';
import type { Component } from 'vue';
import { FAILURE_NAMES, FAILURES, type FailureName } from '../../shared/cluster/failures';
import { playableFailure } from '../../shared/contract/playedFailures';
import { useLabStore } from '../state/cluster/labStore';
import type { LabAction } from './action';
import { useNoFaults } from './faultActions';

const ICONS: Readonly<Record<FailureName, Component>> = {
  'leader-crash': Skull,
  'leader-isolated': Unplug,
  'leader-deaf': EarOff,
  'leader-disk': HardDrive,
  'one-hub': Waypoints,
  'link-cut': Link2Off,
  'follower-deaf': EarOff,
  'follower-returns': Undo2,
};

/** Returns an action for each named failure, which plays it on the live cluster. Its id is the failure's name. */
export function failureActions(): LabAction[] {
  const lab = useLabStore();
  const noFaults = useNoFaults();

  function whyNotPlayable(name: FailureName): string | null {
    const failure = lab.running && playableFailure(name, lab.running);
    return failure !== null && 'problem' in failure ? failure.problem : null;
  }

  return FAILURE_NAMES.map((name) => ({
    id: name,
    title: FAILURES[name].title,
    about: FAILURES[name].about,
    group: 'Faults',
    keys: [],
    icon: ICONS[name],
    blocked: () => noFaults() ?? whyNotPlayable(name),
    run: () => void lab.attempt((api) => api.playFailure(name)),
  }));
}
