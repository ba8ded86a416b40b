import { same } from '../../../shared/basics/same';
import { ASSUMED_STALLS } from '../../../shared/cluster/machineSettings';
import { DEFAULT_SETTINGS } from '../../../shared/cluster/settings';
import { statedTraits, type Traits } from '../../../shared/cluster/traits';
import type { AdviceEnvironment, Timeouts } from '../../../shared/predict/advice';
import {
  ASSUMED_CONDITIONS,
  ASSUMED_ROUND_TRIP_MS,
  resolveInputs,
} from '../../../shared/predict/adviceInputs';
import { withSiteLinks, withSiteSources } from '../../../shared/predict/adviceLinks';
import {
  TIMING_INPUTS,
  type Evidence,
  type InputName,
  type Observation,
} from '../../../shared/predict/evidence';
import type { DelayFile, DelayRole } from '../../../shared/delays/delayFile';
import type { Distribution } from '../../../shared/delays/distribution';
import { filesInUse, worstOf } from '../../../shared/delays/linkFiles';
import { UNKNOWN_ROUND_TRIP_MS } from '../../../shared/delays/regions';
import { placesFor, type Places } from '../../../shared/delays/places';
import { delayWithTail, medianOf, shownP99Ms } from '../../../shared/delays/delayTail';
import { scaledDelay } from '../../../shared/delays/scaledDelay';

/** The Advisor form's description of a deployment, in the figures that operators have on their dashboards. */
export interface EnvironmentForm extends Readonly<Traits> {
  readonly nodes: number;
  /** The site of each node, or null if all links have the same latency. */
  readonly places: Places | null;
  /** Median round-trip time, ms. If `places` is set, this applies to links within a site. */
  readonly roundTripMs: number;
  /** If `places` is set, an entered p99 also gives the round trips between sites their spread. */
  readonly roundTripP99Ms: number;
  /** True if the user entered the median round trip and left the p99 as a preset had it. */
  readonly assumesTail?: boolean | undefined;
  /** The one-way latency as copied from another screen, in its own shape. It applies until a round-trip field is edited. */
  readonly copiedLatency?: Distribution | undefined;
  readonly persistMs: number;
  readonly persistP99Ms: number;
  /** The write time as copied from another screen, in its own shape. It applies until a write field is edited. */
  readonly copiedPersist?: Distribution | undefined;
  readonly lossPercent: number;
  readonly stallsPerDay: number;
  /** Mean stall duration, ms. Durations are exponentially distributed. */
  readonly stallMs: number;
  /** The stall duration as copied from Live, if it is not exponential. It takes the place of `stallMs`. */
  readonly copiedStall?: Distribution | undefined;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** Set if `checkQuorum` stands for Live's lease reads. It applies until that switch is used. */
  readonly leasesOnly?: true | undefined;
  /** Client commands per second of the user's own implementation. Defaults to none. */
  readonly clientLoadPerSecond?: number | undefined;
  /** Current timeouts of the user's own implementation. If undefined, the default timeouts are assumed. */
  readonly current?: Timeouts | undefined;
  readonly writesPerSecond?: number | undefined;
  /** The inputs that the user set. The other fields hold assumptions. */
  readonly entered?: InputName[] | undefined;
  /** Measurement files loaded per kind of delay. A file overrides the form's fields for that delay. */
  readonly files?: Partial<Record<DelayRole, DelayFile | null>> | undefined;
  /** Files loaded for pairs of sites. A file counts while a pair has its samples. */
  readonly pairFiles?: DelayFile[] | undefined;
}

export interface EnvironmentPreset {
  readonly id: string;
  readonly name: string;
  readonly about: string;
  readonly form: Partial<EnvironmentForm>;
}

/** The network and the disk that `advise --for` assumes too. */
const DATA_CENTRE = {
  roundTripMs: ASSUMED_ROUND_TRIP_MS,
  roundTripP99Ms: 2 * shownP99Ms(ASSUMED_CONDITIONS.latency),
  ...writeFields(ASSUMED_CONDITIONS.persist),
  lossPercent: 100 * ASSUMED_CONDITIONS.loss,
};

export const ENVIRONMENTS: readonly [EnvironmentPreset, ...EnvironmentPreset[]] = [
  {
    id: 'datacentre',
    name: 'Data centre',
    about: `Servers in one data centre: ${ASSUMED_ROUND_TRIP_MS} ms round trip, local SSDs.`,
    form: DATA_CENTRE,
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
  ...DATA_CENTRE,
  stallsPerDay: ASSUMED_STALLS.perDay,
  stallMs: ASSUMED_STALLS.duration.meanMs,
  preVote: DEFAULT_SETTINGS.preVote,
  checkQuorum: DEFAULT_SETTINGS.checkQuorum,
};

/** Converts the form to the advice's environment and evidence. One-way latency is half the round-trip time. */
export function inputsOf(
  form: EnvironmentForm,
  observed?: Observation,
): { readonly environment: AdviceEnvironment; readonly evidence: Evidence } {
  const { nodes, places, preVote, checkQuorum, clientLoadPerSecond = 0, files = {}, entered = [] } = form;
  const typed = {
    latency: form.copiedLatency ?? delayWithTail(form.roundTripMs / 2, form.roundTripP99Ms / 2),
    persist: form.copiedPersist ?? delayWithTail(form.persistMs, form.persistP99Ms),
    loss: form.lossPercent / 100,
    stalls: {
      perDay: form.stallsPerDay,
      duration: form.copiedStall ?? { kind: 'exponential', meanMs: form.stallMs },
    },
  } as const;
  const ifEntered = <T>(input: InputName, value: T): T | undefined =>
    entered.includes(input) ? value : undefined;
  const { conditions, evidence } = resolveInputs(
    {
      latency:
        files.latency ??
        ifEntered('latency', { delay: typed.latency, assumedPart: form.assumesTail ? 'tail' : undefined }),
      links: pairFilesOf(form),
      hasNodeCount: entered.includes('nodes') || places !== null,
      persist: files.write ?? ifEntered('persist', { delay: typed.persist }),
      stall: files.stall ?? ifEntered('stalls', { delay: typed.stalls.duration }),
      loss: ifEntered('loss', typed.loss),
      writesPerSecond: ifEntered('writeRate', form.writesPerSecond),
      loadPerSecond: clientLoadPerSecond,
      stallsPerDay: ifEntered('stallRate', form.stallsPerDay),
      observed,
      timing: TIMING_INPUTS.filter((input) => entered.includes(input)),
    },
    typed,
  );
  // On Live, the latency within a site does not spread to the links between sites.
  const isCopied = form.copiedLatency !== undefined && !files.latency;
  return (isCopied ? withSiteSources : withSiteLinks)(
    {
      environment: {
        nodes,
        ...(places && { places: placesFor(places, nodes) }),
        ...conditions,
        preVote,
        checkQuorum,
        ...statedTraits(form),
        ...(form.leasesOnly && { leasesOnly: form.leasesOnly }),
        ...(clientLoadPerSecond > 0 && { clientLoadPerSecond }),
      },
      evidence,
    },
    UNKNOWN_ROUND_TRIP_MS,
  );
}

export function pairFilesOf({ pairFiles = [], places, nodes }: EnvironmentForm): DelayFile[] {
  return filesInUse(pairFiles, places && placesFor(places, nodes));
}

/** Sets the sites, with the files just loaded for their pairs. A loss in those replaces one that the user entered. */
export function withPlaces(
  form: EnvironmentForm,
  places: Places | null,
  loaded: readonly DelayFile[],
): EnvironmentForm {
  const all = filesInUse([...(form.pairFiles ?? []), ...loaded], places);
  const pairFiles = all.filter((file, at) => all.findIndex((other) => same(other, file)) === at);
  const placed = { ...form, places, pairFiles };
  return worstOf(filesInUse(loaded, places)).loss === undefined ? placed : withoutEntered(placed, 'loss');
}

/**
 * Enters the median round trip. The p99 counts as entered only if it was before. Otherwise it keeps its
 * ratio to the median, as on the command line, and a constant latency from Live gains no tail.
 */
export function withRoundTrip(form: EnvironmentForm, roundTripMs: number): EnvironmentForm {
  const isCopied = form.copiedLatency !== undefined;
  const assumesTail = isCopied || form.assumesTail === true || !form.entered?.includes('latency');
  const ratio = form.roundTripMs === 0 ? 1 : form.roundTripP99Ms / form.roundTripMs;
  const roundTripP99Ms = assumesTail ? ratio * roundTripMs : form.roundTripP99Ms;
  return withEntered(
    { ...form, roundTripMs, roundTripP99Ms, assumesTail, copiedLatency: undefined },
    'latency',
  );
}

export function withRoundTripP99(form: EnvironmentForm, roundTripP99Ms: number): EnvironmentForm {
  return withEntered({ ...form, roundTripP99Ms, assumesTail: false, copiedLatency: undefined }, 'latency');
}

/** Enters the median or the p99 of the write time, which is then lognormal. */
export function withWrite(
  form: EnvironmentForm,
  part: Partial<Pick<EnvironmentForm, 'persistMs' | 'persistP99Ms'>>,
): EnvironmentForm {
  return withEntered({ ...form, ...part, copiedPersist: undefined }, 'persist');
}

/** Enters the mean of exponential stalls, or the median of copied ones, which keep their shape. */
export function withStall(form: EnvironmentForm, ms: number): EnvironmentForm {
  const { copiedStall } = form;
  return withEntered(
    { ...form, ...(copiedStall ? { copiedStall: withMedian(copiedStall, ms) } : { stallMs: ms }) },
    'stalls',
  );
}

function withMedian(delay: Distribution, ms: number): Distribution {
  return delay.kind === 'fixed' || medianOf(delay) === 0
    ? { kind: 'fixed', ms }
    : scaledDelay(delay, ms / medianOf(delay));
}

export function withEntered(form: EnvironmentForm, ...inputs: InputName[]): EnvironmentForm {
  return { ...form, entered: [...new Set([...(form.entered ?? []), ...inputs])] };
}

export function withoutEntered(form: EnvironmentForm, ...inputs: InputName[]): EnvironmentForm {
  return { ...form, entered: (form.entered ?? []).filter((input) => !inputs.includes(input)) };
}

/** Applies a preset to the form, marking latency, write time and loss as assumed. Loaded files still override it. */
export function withPreset(form: EnvironmentForm, preset: EnvironmentPreset): EnvironmentForm {
  return withoutEntered(
    { ...form, copiedLatency: undefined, copiedPersist: undefined, ...preset.form },
    'latency',
    'persist',
    'loss',
  );
}

const RATE_IN_FILE = { latency: 'loss', write: 'writeRate', stall: 'stallRate' } as const;

/** Sets or clears a delay file in the form. A rate measured in the file replaces one that the user entered. */
export function withFile(form: EnvironmentForm, role: DelayRole, file: DelayFile | null): EnvironmentForm {
  const loaded = { ...form, files: { ...form.files, [role]: file } };
  const measured = withoutEntered(loaded, RATE_IN_FILE[role]);
  return inputsOf(measured).evidence.sources[RATE_IN_FILE[role]] === 'measured' ? measured : loaded;
}

/** Returns the fields of a form that has exactly this write time. */
export function writeFields(
  persist: Distribution,
): Pick<EnvironmentForm, 'persistMs' | 'persistP99Ms' | 'copiedPersist'> {
  return { persistMs: medianOf(persist), persistP99Ms: shownP99Ms(persist), copiedPersist: persist };
}

export const rounded = (value: number): number => Number(value.toPrecision(3));
