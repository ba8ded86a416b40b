import {
  AlignVerticalJustifyCenter,
  AlignVerticalSpaceAround,
  CirclePlus,
  Group,
  HeartPulse,
  RotateCcw,
  Skull,
  Split,
} from '@lucide/vue';
import { MAX_NODES } from '../../shared/basics/ids';
import { whyNotDone } from '../../shared/systems/support';
import { useLabStore } from '../state/cluster/labStore';
import { useMeasurementStore } from '../state/measurement/measurementStore';
import { useViewStore } from '../state/view/viewStore';
import type { LabAction } from './action';

/** Returns a function that says why no fault can be injected now, or returns null. */
export function useNoFaults(): () => string | null {
  const lab = useLabStore();
  const measurement = useMeasurementStore();
  return () => {
    if (lab.connection.kind !== 'connected') return 'The lab is not connected.';
    if (lab.running === null) return lab.whyNoCluster;
    return measurement.running ? 'Faults cannot be injected while a measurement is running.' : null;
  };
}

/** Returns the cluster-wide fault actions. Actions on a single node or link are in that item's own menu. */
export function faultActions() {
  const lab = useLabStore();
  const view = useViewStore();

  const noFaults = useNoFaults();
  const noLeader = (): string | null =>
    noFaults() ?? (lab.running?.leader === null ? 'There is no leader right now.' : null);
  const anyCrashed = (): boolean => lab.running?.nodes.some((node) => node.process === 'crashed') ?? false;

  return {
    crashLeader: {
      id: 'crashLeader',
      title: 'Crash leader',
      about:
        'Kills the leader’s process (SIGKILL). The other nodes notice when their election timeouts expire.',
      group: 'Faults',
      keys: ['k'],
      icon: Skull,
      blocked: noLeader,
      run: () => void lab.act({ type: 'crashLeader' }),
    },
    restartAll: {
      id: 'restartAll',
      title: 'Restart crashed',
      about: 'Restarts every crashed node. Each recovers its term, vote and log from disk.',
      group: 'Faults',
      keys: ['r'],
      icon: RotateCcw,
      blocked: () => noFaults() ?? (anyCrashed() ? null : 'No node is crashed.'),
      run: () => void lab.act({ type: 'restartAll' }),
    },
    addNode: {
      id: 'addNode',
      title: 'Add a node',
      about: 'Adds a node as a learner. It becomes a voter once its log has caught up.',
      group: 'Faults',
      keys: ['n'],
      icon: CirclePlus,
      blocked: () =>
        noLeader() ??
        whyNotDone('add', lab.running?.system) ??
        (lab.running?.nodes.length === MAX_NODES ? `A cluster has at most ${MAX_NODES} nodes.` : null),
      run: () => void lab.act({ type: 'add', node: null }),
    },
    partitionLeader: {
      id: 'partitionLeader',
      title: 'Partition leader',
      about:
        'Cuts all of the leader’s links. It still considers itself the leader while the others elect a new one.',
      group: 'Faults',
      keys: ['p'],
      icon: Split,
      blocked: noLeader,
      run: () => void lab.act({ type: 'partitionLeader' }),
    },
    partition: {
      id: 'partition',
      title: 'Partition into sides…',
      about: 'Splits the cluster into groups of your choice that cannot reach each other.',
      group: 'Faults',
      keys: ['g'],
      icon: Group,
      blocked: () => noFaults() ?? ((lab.running?.nodes.length ?? 0) < 2 ? 'There is no other node.' : null),
      run: () => {
        view.partitionOpen = true;
      },
    },
    heal: {
      id: 'heal',
      title: 'Heal',
      about: 'Restores all cut links and resets every link to the cluster-wide latency and loss.',
      group: 'Faults',
      keys: ['h'],
      icon: HeartPulse,
      blocked: () => noFaults() ?? (lab.running?.links.length === 0 ? 'No links are cut or modified.' : null),
      run: () => void lab.act({ type: 'heal' }),
    },
    alignTimers: {
      id: 'alignTimers',
      title: 'Align timers',
      about: 'Makes all followers time out at the same moment, which forces a split vote.',
      group: 'Faults',
      keys: ['a'],
      icon: AlignVerticalJustifyCenter,
      blocked: () => noFaults() ?? whyNotDone('alignTimers', lab.running?.system),
      run: () => void lab.act({ type: 'alignTimers' }),
    },
    spreadTimers: {
      id: 'spreadTimers',
      title: 'Spread timers',
      about:
        'Spreads the followers’ timeouts evenly over the range, so that the next election has no split vote.',
      group: 'Faults',
      keys: ['s'],
      icon: AlignVerticalSpaceAround,
      blocked: () => noFaults() ?? whyNotDone('spreadTimers', lab.running?.system),
      run: () => void lab.act({ type: 'spreadTimers' }),
    },
  } satisfies Record<string, LabAction>;
}
