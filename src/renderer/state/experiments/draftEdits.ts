import { whyNotFast } from '../../../shared/experiment/contradictions';
import { experimentSchema, type Experiment } from '../../../shared/experiment/experiment';
import { statementOf, withJudged } from '../../../shared/experiment/liveSettings';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import type { ExperimentFrame } from '../../../shared/settings/setting';
import { same } from '../../../shared/basics/same';
import { withDefaultHeartbeat } from '../../../shared/experiment/liveSettings';
import { FAILURE_TRIALS } from '../../../shared/experiment/failureTrials';
import { failureOfBase } from '../../../shared/sweep/axis';
import { SETTINGS, SETTING_IDS, type SettingId } from '../../../shared/settings/settings';
import { heartbeatRuleOf, MAX_AXES } from '../../../shared/sweep/sweep';
import { hasClients, loadOf, NO_LOAD } from '../../../shared/cluster/load';
import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import { usualSettings } from '../../../shared/systems/measured';
import { exampleFor, supportedKinds, supports } from './systemSupport';
import { statedWrite, withFast, withWrite } from '../../../shared/experiment/chargedWrites';
import {
  DEFAULT_LOAD,
  readDraft,
  hasDefaultHeartbeat,
  kindsIn,
  type StopDraft,
  type SweepDraft,
} from './draft';

/** Returns the form's base with an edit. A default heartbeat follows a change of the ranges per node. */
export function editedBase(draft: SweepDraft, change: Partial<Experiment>): Experiment {
  const base = { ...draft.base, ...change };
  const keepsRanges = same(base.conditions.nodeTimeouts, draft.base.conditions.nodeTimeouts);
  return keepsRanges || !hasDefaultHeartbeat(draft) ? base : withDefaultHeartbeat(base);
}

/** Adds an axis for the first parameter not yet varied, with example values, unless no more axes are possible. */
export function withAxis(draft: SweepDraft): SweepDraft {
  const free = freeParameters(draft).find((id) => id !== 'kind' && id !== 'failure');
  if (free === undefined || draft.axes.length >= MAX_AXES) return draft;
  const key = Math.max(-1, ...draft.axes.map((axis) => axis.key)) + 1;
  return {
    ...draft,
    axes: [...draft.axes, { key, parameter: free, text: exampleFor(draft.base.system, free) }],
  };
}

/** Returns the parameters that can still be varied alongside the existing axes, ignoring the axis with key `except`. */
export function freeParameters(draft: SweepDraft, except?: number): readonly SettingId[] {
  const decided = new Set(
    draft.axes.filter(({ key }) => key !== except).flatMap(({ parameter }) => SETTINGS[parameter].decides),
  );
  const kinds = kindsIn(draft);
  return SETTING_IDS.filter((id) => {
    const { decides, belongsTo } = SETTINGS[id];
    if (!supports(draft.base.system, id) || decides.some((what) => decided.has(what))) return false;
    return kinds.some((kind) => belongsTo({ ...draft.base, kind }));
  });
}

/** Enters a heartbeat as a time or a percentage. @throws LabError `bad-argument` */
export function withHeartbeat(draft: SweepDraft, text: string): SweepDraft {
  const base = SETTINGS.heartbeat.apply(text, draft.base);
  return { ...draft, base, heartbeat: heartbeatRuleOf(text), hasOwnHeartbeat: true };
}

/** The default experiment. Settings that do not apply to a kind or engine are reset to its values. */
const DEFAULTS = experimentSchema.parse({});

/** Changes the form's kind or engine. Settings that no longer apply are reset to defaults and their axes removed. */
export function withFrame(draft: SweepDraft, frame: Partial<ExperimentFrame>): SweepDraft {
  const kind = frame.kind ?? draft.base.kind;
  const engine = frame.engine ?? draft.base.engine;
  const { failure, ...plain } = draft.base;
  const keepsFailure = failure !== undefined && kind === 'workload';
  let base = SETTINGS.kind.apply(kind, { ...plain, engine, ...(keepsFailure && { failure }) });
  if (base.fast === true && whyNotFast(base) !== null) base = withFast(base, false);
  for (const id of SETTING_IDS) {
    const { belongsTo, read, apply } = SETTINGS[id];
    // `outage` and `observe` are skipped because applying the kind has already set them.
    if (id === 'outage' || id === 'observe' || belongsTo(base)) continue;
    base = apply(read(DEFAULTS), base);
  }
  if (statedWrite(draft.base) === null) base = withWrite(base, null);
  base = withNeededClients(base);
  const free = new Set(freeParameters({ ...draft, base, axes: [] }));
  const axes = draft.axes.filter(
    ({ parameter }) => free.has(parameter) && (keepsFailure || parameter !== 'failure'),
  );
  const stop: StopDraft = KIND_TRAITS[kind].elects ? draft.stop : { ...draft.stop, rule: 'trials' };
  const trials = keepsFailure && engine !== draft.base.engine ? FAILURE_TRIALS[engine] : stop.trials;
  return { ...draft, base, axes, stop: { ...stop, trials } };
}

/** Makes a form that an edit gave its first failure a workload, with a failure's own client and its few trials. */
export function withFittingFailure(before: SweepDraft, after: SweepDraft): SweepDraft {
  const failure = after.base.failure ?? failureOfBase(after.axes.map(({ parameter }) => ({ parameter })));
  if (failure === undefined) return before.base.failure ? withFrame(after, {}) : after;
  if (before.base.failure !== undefined) return after;
  const base = SETTINGS.failure.apply(failure, { ...after.base, observeMs: null });
  const load = base.system ? loadOf(usualSettings(base.system)) : NO_LOAD;
  const cluster = { ...base.cluster, ...load, leaseReads: base.cluster.leaseReads };
  const stop = { ...after.stop, trials: FAILURE_TRIALS[base.engine] };
  const axes = after.axes.filter(({ parameter }) => parameter !== 'kind');
  return withFrame({ ...after, base: { ...base, cluster }, axes, stop }, {});
}

/** Whether fast mode suits every cell. It has one kind of trial and one way to crash. */
export function canBeFast({ base, axes }: SweepDraft): boolean {
  return (
    whyNotFast(base) === null && axes.every(({ parameter }) => parameter !== 'kind' && parameter !== 'crash')
  );
}

/** Turns fast mode on when an edit makes it possible, and off when one rules it out. */
export function withFittingMode(before: SweepDraft, after: SweepDraft): SweepDraft {
  const isPossible = canBeFast(after);
  return canBeFast(before) === isPossible ? after : { ...after, base: withFast(after.base, isPossible) };
}

export function withNeededClients(base: Experiment): Experiment {
  if (base.kind !== 'workload' || base.failure !== undefined || hasClients(base.cluster)) return base;
  return { ...base, cluster: { ...base.cluster, clientLoadPerSecond: DEFAULT_LOAD } };
}

/** Cap on a fixed trial count per cell when the form switches to another Raft system, whose trials take seconds. */
const MOST_SYSTEM_TRIALS = 30;

/**
 * Switches the form to another system (undefined for the built-in nodes). Size, network, stalls and down nodes are kept;
 * timing, load and other conditions get the system's defaults; rejected axes get example values or are removed.
 */
export function withSystem(draft: SweepDraft, system: MeasuredSystem | undefined): SweepDraft {
  if (system === draft.base.system) return draft;
  const { cluster, conditions, environment, kind, engine } = draft.base;
  const { nodes, latency, places, loss } = cluster;
  const base: Experiment = {
    ...draft.base,
    system,
    cluster: {
      ...(system === undefined ? DEFAULTS.cluster : usualSettings(system)),
      nodes,
      latency,
      places,
      loss,
    },
    conditions: { ...DEFAULTS.conditions, links: conditions.links, down: conditions.down },
    environment: withJudged(
      { ...DEFAULTS.environment, lossBursts: environment.lossBursts },
      statementOf(draft.base),
    ),
  };
  const framed = withFrame(
    { ...draft, base: withWrite(base, null) },
    {
      engine: system === undefined ? engine : 'processes',
      kind: supportedKinds(system).includes(kind) ? kind : DEFAULTS.kind,
    },
  );
  const axes = framed.axes.map((axis) =>
    readDraft({ ...framed, axes: [axis] }).problem === null
      ? axis
      : { ...axis, text: exampleFor(system, axis.parameter) },
  );
  const trials = system === undefined ? framed.stop.trials : Math.min(framed.stop.trials, MOST_SYSTEM_TRIALS);
  const changed = { ...framed, axes, stop: { ...framed.stop, trials } };
  return axes.length === 0 ? withAxis(changed) : changed;
}
