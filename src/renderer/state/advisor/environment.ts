import {
  ASSUMED_STALLS,
  timeoutsOf,
  type AdviceEnvironment,
  type Timeouts,
} from '../../../shared/predict/advice';
import { resolveInputs } from '../../../shared/predict/adviceInputs';
import type { Evidence, InputName, Observation } from '../../../shared/predict/evidence';
import type { DelayFile, DelayRole } from '../../../shared/delays/delayFile';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { placesFor, type Places } from '../../../shared/delays/places';
import { delayWithTail, medianOf, p99Of } from '../../../shared/delays/delayTail';

/** The environment as the form has it: what operators know from their dashboards. */
export interface EnvironmentForm {
  readonly nodes: number;
  /** In which site each node is; null: all links are alike. */
  readonly places: Places | null;
  /** With places, of links within a site. */
  readonly roundTripMs: number;
  readonly roundTripP99Ms: number;
  readonly persistMs: number;
  readonly persistP99Ms: number;
  readonly lossPercent: number;
  readonly stallsPerDay: number;
  /** Mean; stalls are exponential. */
  readonly stallMs: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** The timeouts that the user's own implementation has now; absent: the defaults. */
  readonly current?: Timeouts | undefined;
  readonly writesPerSecond?: number | undefined;
  /** The inputs that the user set. The other fields hold assumptions. */
  readonly entered?: InputName[] | undefined;
  /** A file takes the place of the fields for its delay. */
  readonly files?: Partial<Record<DelayRole, DelayFile | null>> | undefined;
}

export interface EnvironmentPreset {
  readonly id: string;
  readonly name: string;
  readonly about: string;
  readonly form: Partial<EnvironmentForm>;
}

export const ENVIRONMENTS: readonly [EnvironmentPreset, ...EnvironmentPreset[]] = [
  {
    id: 'datacentre',
    name: 'Data centre',
    about: 'Servers in one data centre: 0.5 ms round trip, local SSDs.',
    form: { roundTripMs: 0.5, roundTripP99Ms: 2, persistMs: 1, persistP99Ms: 5, lossPercent: 0 },
  },
  {
    id: 'zones',
    name: 'Three zones',
    about: 'Servers in availability zones of one cloud region, with network-attached disks.',
    form: { roundTripMs: 1.5, roundTripP99Ms: 5, persistMs: 3, persistP99Ms: 15, lossPercent: 0.01 },
  },
  {
    id: 'wide-area',
    name: 'Wide area',
    about: 'Servers on one continent: 70 ms round trip, with occasional packet loss.',
    form: { roundTripMs: 70, roundTripP99Ms: 110, persistMs: 3, persistP99Ms: 15, lossPercent: 0.1 },
  },
];

export const FIRST_ENVIRONMENT: EnvironmentForm = {
  nodes: 5,
  places: null,
  roundTripMs: 1.5,
  roundTripP99Ms: 5,
  persistMs: 3,
  persistP99Ms: 15,
  lossPercent: 0.01,
  stallsPerDay: ASSUMED_STALLS.perDay,
  stallMs: ASSUMED_STALLS.duration.meanMs,
  preVote: true,
  checkQuorum: true,
};

/** Tails that were not measured, in medians. */
const ASSUMED_TAIL = { roundTrip: 2, persist: 5 };

/** One-way delays are half the round trip's. */
export function inputsOf(
  form: EnvironmentForm,
  observed?: Observation,
): { readonly environment: AdviceEnvironment; readonly evidence: Evidence } {
  const { nodes, places, preVote, checkQuorum, files = {}, entered = [] } = form;
  const typed = {
    latency: delayWithTail(form.roundTripMs / 2, form.roundTripP99Ms / 2),
    persist: delayWithTail(form.persistMs, form.persistP99Ms),
    loss: form.lossPercent / 100,
    stalls: { perDay: form.stallsPerDay, duration: { kind: 'exponential', meanMs: form.stallMs } },
  } as const;
  const ifEntered = <T>(input: InputName, value: T): T | undefined =>
    entered.includes(input) ? value : undefined;
  const { conditions, evidence } = resolveInputs(
    {
      latency: files.latency ?? ifEntered('latency', { delay: typed.latency }),
      persist: files.write ?? ifEntered('persist', { delay: typed.persist }),
      stall: files.stall ?? ifEntered('stalls', { delay: typed.stalls.duration }),
      loss: ifEntered('loss', typed.loss),
      writesPerSecond: ifEntered('writeRate', form.writesPerSecond),
      stallsPerDay: ifEntered('stallRate', form.stallsPerDay),
      observed,
    },
    typed,
  );
  return {
    environment: {
      nodes,
      ...(places && { places: placesFor(places, nodes) }),
      ...conditions,
      preVote,
      checkQuorum,
    },
    evidence,
  };
}

export function withEntered(form: EnvironmentForm, ...inputs: InputName[]): EnvironmentForm {
  return { ...form, entered: [...new Set([...(form.entered ?? []), ...inputs])] };
}

function withoutEntered(form: EnvironmentForm, ...inputs: InputName[]): EnvironmentForm {
  return { ...form, entered: (form.entered ?? []).filter((input) => !inputs.includes(input)) };
}

/** A preset is an assumption. Files stay in force. */
export function withPreset(form: EnvironmentForm, preset: EnvironmentPreset): EnvironmentForm {
  return withoutEntered({ ...form, ...preset.form }, 'latency', 'persist', 'loss');
}

const RATE_IN_FILE = { latency: 'loss', write: 'writeRate', stall: 'stallRate' } as const;

/** A rate that the file measured replaces one entered earlier. */
export function withFile(form: EnvironmentForm, role: DelayRole, file: DelayFile | null): EnvironmentForm {
  const loaded = { ...form, files: { ...form.files, [role]: file } };
  const measured = withoutEntered(loaded, RATE_IN_FILE[role]);
  return inputsOf(measured).evidence.sources[RATE_IN_FILE[role]] === 'measured' ? measured : loaded;
}

type Cluster = Pick<ClusterSnapshot, 'settings' | 'measured'>;

/** The running cluster's environment as measured; `unmeasuredTails` explains what is assumed. */
export function environmentOfCluster(cluster: Cluster, form: EnvironmentForm): EnvironmentForm {
  const { nodes, places = null, loss, preVote, checkQuorum } = cluster.settings;
  return {
    ...withEntered(
      form,
      'latency',
      'loss',
      ...(cluster.measured.persistP99Ms === null ? [] : ['persist' as const]),
    ),
    ...roundTripsOf(cluster),
    ...writesOf(cluster, form),
    current: timeoutsOf(cluster.settings),
    nodes: Math.max(3, nodes),
    places,
    lossPercent: rounded(100 * Math.min(0.5, loss)),
    preVote,
    checkQuorum,
  };
}

function roundTripsOf({
  settings: { latency, places },
  measured,
}: Cluster): Pick<EnvironmentForm, 'roundTripMs' | 'roundTripP99Ms'> {
  // What was measured is of all links together.
  if (places)
    return { roundTripMs: rounded(2 * medianOf(latency)), roundTripP99Ms: rounded(2 * p99Of(latency)) };
  const roundTripMs = measured.roundTripMs ?? 2 * medianOf(latency);
  const ownMs = Math.max(0, roundTripMs - 2 * medianOf(latency));
  const p99Ms = measured.roundTripP99Ms ?? 2 * p99Of(latency) + ASSUMED_TAIL.roundTrip * ownMs;
  return {
    roundTripMs: rounded(roundTripMs),
    // Half of it is taken for one way, and there and back are seldom slow at once: the settings' own tail is known.
    roundTripP99Ms: rounded(Math.max(p99Ms, 2 * p99Of(latency))),
  };
}

function writesOf(
  { settings: { durability }, measured }: Cluster,
  form: EnvironmentForm,
): Pick<EnvironmentForm, 'persistMs' | 'persistP99Ms'> {
  if (durability === 'memory') return { persistMs: 0, persistP99Ms: 0 };
  const { persistMs, persistP99Ms } = measured;
  if (persistMs === null) return { persistMs: form.persistMs, persistP99Ms: form.persistP99Ms };
  return {
    persistMs: rounded(persistMs),
    persistP99Ms: rounded(persistP99Ms ?? ASSUMED_TAIL.persist * persistMs),
  };
}

/** What could not be measured yet and what is assumed instead, a sentence each. */
export function unmeasuredTails({ settings, measured }: Cluster): readonly string[] {
  const { roundTripP99Ms, persistMs, persistP99Ms } = measured;
  const sentences: string[] = [];
  if (roundTripP99Ms === null) {
    sentences.push('There were too few round trips for a p99, so it is assumed. Try again in a few seconds.');
  }
  if (settings.durability !== 'memory' && persistP99Ms === null) {
    sentences.push(
      persistMs === null
        ? 'There have been no durable writes yet, so that field is unchanged.'
        : `There were too few durable writes for a p99, so it is assumed to be ${ASSUMED_TAIL.persist} times the median. Add client load to collect more.`,
    );
  }
  return sentences;
}

export const rounded = (value: number): number => Number(value.toPrecision(3));
