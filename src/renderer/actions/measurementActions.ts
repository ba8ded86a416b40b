import {
  ChartGantt,
  ChartSpline,
  Download,
  FlaskConical,
  Play,
  Square,
  StepForward,
  Target,
} from '@lucide/vue';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { defaultSeed } from '../../shared/experiment/seed';
import { changeFrom } from '../../shared/pools/designNames';
import { drawsSeed } from '../state/experiments/draft';
import { useDraftStore } from '../state/experiments/draftStore';
import { useSweepStore } from '../state/experiments/sweepStore';
import { useDiagnosisStore } from '../state/diagnosis/diagnosisStore';
import { useExportStore, type Export } from '../state/subject/exportStore';
import { useMeasurementStore } from '../state/measurement/measurementStore';
import { useViewStore } from '../state/view/viewStore';
import { slowestTrials, traced, useTimelineStore } from '../state/timeline/timelineStore';
import { useTuningStore } from '../state/tuning/tuningStore';
import { duration, plural } from '../basics/format';
import { useAnswerStore } from '../state/subject/answerStore';
import type { Offer } from '../state/subject/offer';
import { useVerdictStore } from '../state/subject/verdictStore';
import { asMeasured, taskInWords } from '../state/measurement/options';
import { useApplying } from '../state/tuning/useApplying';
import { useCurveStore } from '../state/subject/curveStore';
import { useSubjectStore } from '../state/subject/subjectStore';
import type { LabAction } from './action';

const ABOUT_OFFER: Readonly<Record<Offer['kind'], string>> = {
  compare:
    'Crashes leaders on real nodes with the current design, the recommended range and the offered changes, side by side and without faults. It continues by itself while the trials are too few. A design that is clearly best on the same hardware is applied.',
  more: 'Adds trials to the tied designs. One that turns out clearly best is applied.',
  use: 'Applies the design that the verdict advises.',
  measure: 'Measures the current range on real nodes, without the live cluster’s faults.',
  settle:
    'Crashes leaders on real nodes with the recommended range: until your goal for split votes is met or missed, or without one until the split-vote rate is known to ± 1 point from at least 1,000 trials.',
};

export function measurementActions() {
  const view = useViewStore();
  const measurement = useMeasurementStore();
  const exports = useExportStore();
  const logs = useDiagnosisStore();
  const subject = useSubjectStore();
  const curve = useCurveStore();
  const answers = useAnswerStore();
  const verdicts = useVerdictStore();
  const applying = useApplying();
  const tuning = useTuningStore();
  const timeline = useTimelineStore();
  const sweeps = useSweepStore();
  const form = useDraftStore();

  const nameOf = (design: ClusterSettings): string => changeFrom(tuning.healthy.settings, design);

  function compareTitle(rivals: readonly ClusterSettings[]): string {
    const [first] = rivals;
    if (first === undefined) return 'Compare ranges';
    return `Compare with ${rivals.length === 1 ? nameOf(first) : plural(rivals.length, 'design')}`;
  }

  const ofRanges = (fileOf: () => Export | undefined): Omit<LabAction, 'id' | 'title' | 'about'> => ({
    group: 'Measure',
    keys: [],
    icon: Download,
    blocked: () => (fileOf() ? null : 'No measured ranges are on screen.'),
    run: () => void fileOf()?.save(),
  });

  /** Saves the main file. That of a diagnosis is for the latest inputs, unless the user leaves while it is calculated. */
  async function exportPrimary(): Promise<void> {
    const { screen } = view;
    if (screen === 'diagnose' && logs.source === 'logs') await logs.settled();
    if (view.screen === screen) await exports.primary?.save();
  }

  return {
    measure: {
      id: 'measure',
      get title() {
        if (tuning.needsRestart) return 'Restart and measure';
        return view.screen === 'live' ? 'Measure' : 'Measure on Live';
      },
      get about() {
        const task = taskInWords(asMeasured(measurement.options, tuning.system), tuning.setup);
        return `Measures ${task} with the settings on the Live screen: ${subject.settingsName}.`;
      },
      group: 'Measure',
      keys: ['m'],
      icon: FlaskConical,
      blocked: () => answers.unmeasurable,
      run: () => {
        view.screen = 'live';
        void tuning.measure();
      },
    },
    useRecommended: {
      id: 'useRecommended',
      get title() {
        const { offer } = verdicts;
        if (offer.kind === 'compare') return compareTitle(offer.rivals);
        if (offer.kind === 'more') return `Measure ${duration(verdicts.limitMs ?? null, 'coarse')} more`;
        if (offer.kind === 'measure')
          return tuning.faults === null ? 'Measure this range' : 'Measure without faults';
        if (offer.kind === 'use') return `Use ${nameOf(offer.settings)}`;
        if (offer.settings !== null) return `Use ${nameOf(offer.settings)} and measure`;
        return measurement.goals.splitVotes === null ? 'Confirm on real nodes' : 'Measure until decided';
      },
      get about() {
        return ABOUT_OFFER[verdicts.offer.kind];
      },
      group: 'Measure',
      keys: ['u'],
      icon: Target,
      blocked: () => {
        const { offer } = verdicts;
        const why =
          offer.kind === 'use'
            ? applying.blocked()
            : 'rivals' in offer
              ? answers.incomparable
              : answers.blocked;
        if (why !== null) return why;
        if (view.screen !== 'live') return 'Open the Live screen to see the recommended range.';
        if (offer.kind === 'compare' && offer.rivals.length === 0)
          return 'The recommended range is being simulated.';
        const hasNoWork = offer.kind === 'settle' && offer.settings === null && answers.isSettled;
        return hasNoWork ? 'This range has enough trials.' : null;
      },
      run: () => void verdicts.takeOffer(),
    },
    measureSeries: {
      id: 'measureSeries',
      title: 'Measure the curve',
      get about() {
        const { values, trials } = curve.series;
        return `Crashes ${trials} leaders on real nodes at each ${curve.axis?.label ?? 'timeout'} of ${values.join(', ')} ms. The live cluster stops meanwhile, and the sweep is saved under Experiments.`;
      },
      group: 'Measure',
      keys: ['w'],
      icon: ChartSpline,
      blocked: () => curve.seriesBlocked,
      run: () => {
        view.screen = 'live';
        void curve.measureSeries();
      },
    },
    exportRanges: {
      id: 'exportRanges',
      title: 'Export comparison',
      about: 'Saves the table of designs as CSV.',
      ...ofRanges(() => exports.ofLive.table),
    },
    exportRangeTrials: {
      id: 'exportRangeTrials',
      title: 'Export the trials of all ranges',
      about: 'Saves the trials of all measured ranges as one CSV, one row per trial.',
      ...ofRanges(() => exports.ofLive.trials),
    },
    stopMeasure: {
      id: 'stopMeasure',
      title: 'Stop measuring',
      about: 'Stops the measurement. Completed trials are kept.',
      group: 'Measure',
      keys: [],
      icon: FlaskConical,
      ignoresFields: true,
      blocked: () => (measurement.running ? null : 'No measurement is running.'),
      run: () => void measurement.stop(),
    },
    startSweep: {
      id: 'startSweep',
      title: 'Start sweep',
      about: 'Runs the sweep defined on the Experiments screen, or queues it if another is running.',
      group: 'Measure',
      keys: [],
      icon: Play,
      blocked: () => sweeps.blocked ?? form.unready,
      run: () => {
        const { sweep } = form.reading;
        view.screen = 'experiments';
        if (sweep === null) return;
        const seed = drawsSeed(form.draft) ? defaultSeed('processes') : sweep.base.seed;
        void sweeps.start({ ...sweep, base: { ...sweep.base, seed } });
      },
    },
    resumeSweep: {
      id: 'resumeSweep',
      title: 'Resume sweep',
      about: 'Resumes the open sweep, or the most recently stopped one.',
      group: 'Measure',
      keys: [],
      icon: StepForward,
      blocked: () => sweeps.blocked ?? (sweeps.unfinished === null ? 'There is no stopped sweep.' : null),
      run: () => {
        if (sweeps.unfinished !== null) void sweeps.resume(sweeps.unfinished.sweepId);
      },
    },
    stopSweep: {
      id: 'stopSweep',
      title: 'Stop sweep',
      about:
        'Stops the running sweep and starts the next in the queue. Completed trials are kept, so you can resume it.',
      group: 'Measure',
      keys: [],
      icon: Square,
      ignoresFields: true,
      blocked: () => (sweeps.running ? null : 'No sweep is running.'),
      run: () => void sweeps.stop(),
    },
    export: {
      id: 'export',
      get title() {
        if (exports.primary === exports.ofLive.table) return 'Export table';
        if (subject.onScreen.type === 'advice') return 'Export report';
        if (view.screen === 'live' && exports.ofSubject.length > 0) return 'Export trials';
        return `Export ${exports.primary?.format ?? 'CSV'}`;
      },
      get about() {
        const { primary, name } = exports;
        if (primary === null) return 'Saves the run or sweep on screen.';
        return `Saves ${exports.ofSubject.includes(primary) ? `“${name}”` : `the ${primary.title.toLowerCase()}`}: ${primary.about}.`;
      },
      group: 'Measure',
      keys: ['e', 'mod+e'],
      icon: Download,
      blocked: () => exports.blocked,
      run: () => void exportPrimary(),
    },
    timelines: {
      id: 'timelines',
      title: 'Timelines',
      about: 'Shows every message of the trials on screen, slowest trial first.',
      group: 'Measure',
      keys: ['t'],
      icon: ChartGantt,
      blocked: () => {
        const shown = subject.onScreen;
        if (shown.type === 'none') return shown.why;
        if (shown.type === 'diagnosis') return 'Open an election in the list to see its timeline.';
        if (shown.type === 'watch') return 'A watch has no timelines.';
        if (shown.type === 'advice') return 'There is no run on this screen.';
        if (shown.type !== 'run') return 'Open a single run or cell first.';
        return traced(shown.run).length === 0 ? 'No trial has a timeline yet.' : null;
      },
      run: () => {
        const shown = subject.onScreen;
        if (shown.type === 'run') void timeline.open(slowestTrials(shown.run, shown.of));
      },
    },
  } satisfies Record<string, LabAction>;
}
