import { cached } from '../basics/cache';
import { machineSettingsOf } from '../cluster/machineSettings';
import { hasNodeTimeouts } from '../cluster/nodeTimeouts';
import type { ClusterSettings } from '../cluster/settings';
import { statedTraits } from '../cluster/traits';
import type { MeasuredSystem } from '../cluster/wantedCluster';
import { sitesOf } from '../delays/places';
import { predictedWrite } from '../experiment/chargedWrites';
import { DEFAULT_CONDITIONS } from '../experiment/conditions';
import { experimentSchema, type Experiment } from '../experiment/experiment';
import { asExperimentFields, simulationOf, statementOf } from '../experiment/liveSettings';
import { ownAmong, type OwnConditions } from '../experiment/ownConditions';
import { MAX_LOSS } from '../delays/measured';
import { timeoutsOf, withTimeouts } from '../predict/timeouts';
import { OF_TRIALS, predictionBeside, type Tested } from '../settings/columns';
import { nonDefaults } from '../settings/describe';
import { JUDGED_PATHS, SETTINGS } from '../settings/settings';
import { canonical } from '../basics/same';

/** The settings, system and faults of a live cluster, by which measurements are matched to it. */
export interface Setup {
  readonly settings: ClusterSettings;
  /** The Raft system that the cluster runs, or undefined for the built-in nodes. */
  readonly system: MeasuredSystem | undefined;
  readonly own: OwnConditions;
}

export const NO_FAULTS = ownAmong(DEFAULT_CONDITIONS);
const DEFAULT_EXPERIMENT = experimentSchema.parse({});

/** Returns the setup that an experiment states. */
export function setupOf(experiment: Experiment): Setup {
  return {
    settings: statementOf(experiment),
    system: experiment.system,
    own: ownAmong(experiment.conditions),
  };
}

export function experimentOf({ settings, system, own }: Setup): Experiment {
  return { ...DEFAULT_EXPERIMENT, system, ...asExperimentFields(settings, own) };
}

/** Returns the experiment that the prediction for a setup stands for, with the stated or the assumed write time. */
export function predictedExperimentOf(setup: Setup): Experiment {
  if (setup.system === undefined) return simulationOf(setup.settings, setup.own);
  const persist = predictedWrite({ ...setup.settings, system: setup.system });
  return { ...experimentOf({ ...setup, settings: { ...setup.settings, persist } }), engine: 'simulation' };
}

/** Returns the settings behind what happened on the live cluster outside any measurement. */
export function testedOnLive(setup: Setup): Tested {
  const ofDisturbance = [SETTINGS.kind, SETTINGS.synchronisedHeartbeat].map(({ path }) => path);
  return { experiment: experimentOf(setup), unknownSettings: [...OF_TRIALS, ...ofDisturbance] };
}

/** Returns the settings behind the prediction for a setup. */
export function testedByPrediction(setup: Setup): Tested {
  return predictionBeside({ experiment: predictedExperimentOf(setup) });
}

/** Describes the failure, environment and conditions that a `Setup` cannot express, such as a fault schedule. */
export function beyondSetup(experiment: Experiment): string[] {
  const conditions = { ...experiment.conditions, ...NO_FAULTS, nodeTimeouts: [] };
  const others = nonDefaults({ ...experiment, conditions }, [SETTINGS.persist.path, ...JUDGED_PATHS]);
  return experiment.failure === undefined ? others : [experiment.failure, ...others];
}

const keys = new WeakMap<Setup, string>();

/** Returns a canonical key for a setup. It ignores list order, and how sites and "off" (omitted, null, 0, false) are written. */
export function setupKey(setup: Setup): string {
  return cached(keys, setup, () => {
    const active = Object.entries(setup.settings).filter(([, value]) => Boolean(value) && value !== 'even');
    const { places, nodes } = setup.settings;
    // A write rate of 0 differs from an assumed one, and a trait that is off from an unstated one.
    const settings = {
      ...Object.fromEntries(active),
      ...(places && { places: { ...places, sites: sitesOf(places, nodes) } }),
      ...machineSettingsOf(setup.settings),
      ...statedTraits(setup.settings),
    };
    return canonical([setup.system, settings, faultsKey(setup.own)]);
  });
}

export function faultsKey({ slowDisks, links, down }: OwnConditions): string {
  return [slowDisks, links, down].map((list) => list.map(canonical).sort().join()).join('|');
}

export function sameSetup(a: Setup, b: Setup): boolean {
  return setupKey(a) === setupKey(b);
}

export function hasFaults({ own }: Setup): boolean {
  return faultsKey(own) !== faultsKey(NO_FAULTS);
}

/** Whether two setups are equal except for the election timeout range and the heartbeat interval. */
export function sameButTimeouts(a: Setup, b: Setup): boolean {
  return sameSetup({ ...a, settings: withTimeouts(a.settings, timeoutsOf(b.settings)) }, b);
}

/** Whether Live shows trials like these, and recommends a range for their built-in nodes. */
export function isAdvisedOnLive(experiment: Experiment): boolean {
  const setup = setupOf(experiment);
  const { settings, system } = setup;
  const isOnLive =
    experiment.engine === 'processes' && !hasFaults(setup) && beyondSetup(experiment).length === 0;
  const hasAdvice = settings.nodes >= 3 && !hasNodeTimeouts(settings) && settings.loss <= MAX_LOSS;
  return isOnLive && system === undefined && hasAdvice;
}
