import { ChartGantt, Download, FlaskConical, Play, Square, StepForward, Undo2 } from '@lucide/vue';
import { useDraftStore } from '../state/experiments/draftStore';
import { useSweepStore } from '../state/experiments/sweepStore';
import { useExportStore } from '../state/measurement/exportStore';
import { useMeasurementStore } from '../state/measurement/measurementStore';
import { useViewStore } from '../state/view/viewStore';
import { slowestTrials, traced, useTimelineStore } from '../state/timeline/timelineStore';
import { useTuningStore } from '../state/tuning/tuningStore';
import type { LabAction } from './action';

/** What is measured, and what is done with what came of it. */
export function measurementActions() {
  const view = useViewStore();
  const measurement = useMeasurementStore();
  const exports = useExportStore();
  const tuning = useTuningStore();
  const timeline = useTimelineStore();
  const sweeps = useSweepStore();
  const form = useDraftStore();

  return {
    measure: {
      id: 'measure',
      title: 'Measure',
      about: 'Runs trials with the present settings: leader crashes, or the kind that is chosen beside it.',
      group: 'Measure',
      keys: ['m'],
      icon: FlaskConical,
      blocked: () => measurement.blocked ?? (measurement.running ? 'A measurement is running.' : null),
      run: () => void measurement.start(),
    },
    stopMeasure: {
      id: 'stopMeasure',
      title: 'Stop measuring',
      about: 'Ends the measurement; the trials that are done are kept.',
      group: 'Measure',
      keys: [],
      icon: FlaskConical,
      blocked: () => (measurement.running ? null : 'No measurement is running.'),
      run: () => void measurement.stop(),
    },
    startSweep: {
      id: 'startSweep',
      title: 'Start sweep',
      about:
        'Runs the sweep that is written in the form on the Experiments screen; while another runs, it waits in the queue.',
      group: 'Measure',
      keys: [],
      icon: Play,
      blocked: () => sweeps.blocked ?? form.unready,
      run: () => {
        const { sweep } = form.reading;
        view.screen = 'experiments';
        if (sweep !== null) void sweeps.start(sweep);
      },
    },
    resumeSweep: {
      id: 'resumeSweep',
      title: 'Resume sweep',
      about: 'Resumes the open sweep, or the one that was stopped last.',
      group: 'Measure',
      keys: [],
      icon: StepForward,
      blocked: () => sweeps.blocked ?? (sweeps.unfinished === null ? 'No sweep was stopped.' : null),
      run: () => {
        if (sweeps.unfinished !== null) void sweeps.resume(sweeps.unfinished.sweepId);
      },
    },
    stopSweep: {
      id: 'stopSweep',
      title: 'Stop sweep',
      about:
        'Ends the sweep that runs. What is done is kept, and it can be resumed; the next in the queue begins.',
      group: 'Measure',
      keys: [],
      icon: Square,
      blocked: () => (sweeps.running ? null : 'No sweep is running.'),
      run: () => void sweeps.stop(),
    },
    export: {
      id: 'export',
      title: 'Export CSV',
      about: 'Saves the trials of the current measurement as CSV, one row a trial.',
      group: 'Measure',
      keys: ['e', 'mod+e'],
      icon: Download,
      blocked: () => exports.blocked,
      run: () => void exports.exportRun('trials'),
    },
    timelines: {
      id: 'timelines',
      title: 'Timelines',
      about: 'Every message of the measurement’s trials, the slowest first.',
      group: 'Measure',
      keys: ['t'],
      icon: ChartGantt,
      blocked: () =>
        measurement.current === null || traced(measurement.current).length === 0
          ? 'Nothing was measured yet.'
          : null,
      run: () => {
        const { current } = measurement;
        if (current !== null) void timeline.open(slowestTrials(current));
      },
    },
    undoRetune: {
      id: 'undoRetune',
      title: 'Undo retune',
      about: 'Returns the cluster to the settings before the last change.',
      group: 'Measure',
      keys: ['mod+z'],
      icon: Undo2,
      blocked: () =>
        measurement.running
          ? 'A measurement is running.'
          : tuning.canUndo
            ? null
            : 'Nothing was retuned yet.',
      run: () => void tuning.undo(),
    },
  } satisfies Record<string, LabAction>;
}
