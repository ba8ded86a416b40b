import { count } from '../basics/format';
import { isNone } from '../delays/distribution';
import { isWriteAssumed } from '../experiment/chargedWrites';
import type { Experiment } from '../experiment/experiment';
import { KIND_TRAITS } from '../experiment/experimentKinds';
import { precisionInWords } from '../experiment/precision';
import { ASSUMED_WRITES_PER_SECOND } from '../predict/adviceRequest';
import { describeExperiment } from '../predict/description';
import { anyLossInWords, assumptionsInWords } from '../settings/assumptions';
import { describeSettings } from '../settings/describe';
import { inSentence } from '../settings/setting';
import { SETTINGS, type SettingId } from '../settings/settings';
import { sharedBesidesAssumptions } from '../results/naming';
import { cellLossesInWords } from './fileLoss';
import { cellExperiments, hasFailures } from './grid';
import type { Sweep } from './sweep';

type Fact = readonly [name: string, value: string];

/** Lists the settings that a sweep holds constant, as name-value pairs. Unremarkable defaults are omitted. */
export function baseFacts(sweep: Sweep): readonly Fact[] {
  const { stop, heartbeat } = sweep;
  const { base, scaled } = withFailureSettings(sweep);
  const losses = pingLossFacts(sweep);
  const varied = new Set(variedIn(sweep).flatMap((id) => SETTINGS[id].decides));
  if (losses.length > 0) varied.add('loss');
  for (const id of scaled) varied.add(id);
  const keepsShare = varied.has('timeoutMin') && heartbeat === 'proportional';
  const shared = describeSettings(base, 'short').flatMap(({ label, value, decides }): Fact[] => {
    const left = decides.filter((what) => !varied.has(what));
    if (left.length < decides.length) {
      // A varied maximum keeps the minimum, and a varied minimum keeps the width.
      const { label: end, valueInWords } =
        SETTINGS[left[0] === 'timeoutMin' ? 'electionTimeoutMin' : 'timeoutWidth'];
      return left.length === 0 ? [] : [[inSentence(end), valueInWords(base)]];
    }
    const own =
      keepsShare && decides.includes('heartbeat') ? `${heartbeatShare(base)} of the minimum timeout` : value;
    return [[inSentence(label), own ?? '']];
  });
  const end = 'trials' in stop ? `after ${count(stop.trials)} trials` : `at ${precisionInWords(stop)}`;
  return [...shared, ...scaledFacts(scaled), ...losses, ['each cell stops', end]];
}

/** Returns the settings of the axes, and the write time if it follows a varied durability. */
function variedIn({ base, axes }: Sweep): SettingId[] {
  const ids = axes.map(({ parameter }) => parameter);
  const follows = base.engine === 'simulation' && isWriteAssumed(base) && ids.includes('durability');
  return follows ? [...ids, 'persist'] : ids;
}

/** Gives a sweep's base the client and the observation time of its failures, and names those that differ by cell. */
function withFailureSettings(sweep: Sweep): { base: Experiment; scaled: readonly SettingId[] } {
  if (!hasFailures(sweep)) return { base: sweep.base, scaled: [] };
  const cells = cellExperiments(sweep).flatMap((cell) => cell ?? []);
  const isVaried = (id: SettingId): boolean =>
    sweep.axes.some(({ parameter }) => SETTINGS[parameter].decides.includes(id));
  let { base } = sweep;
  const scaled: SettingId[] = [];
  for (const id of (['load', 'observe'] as const).filter((each) => !isVaried(each))) {
    const [value = '', ...others] = new Set(cells.map(SETTINGS[id].read));
    if (others.length > 0) scaled.push(id);
    else base = SETTINGS[id].apply(value, base);
  }
  return { base, scaled };
}

function scaledFacts(scaled: readonly SettingId[]): Fact[] {
  return scaled.map((id) => [inSentence(SETTINGS[id].label), 'scaled to the timeouts']);
}

/** The settings that `baseFacts` lists in any case, and the loss, which has words of its own. */
const NOT_ASSUMPTIONS = (['kind', 'nodes', 'electionTimeout', 'heartbeat', 'loss'] as const).map(
  (id) => SETTINGS[id].path,
);

/** The settings that `sweepAssumptions` leaves to `fixedDesign`. */
const DESIGN = new Set(
  (['kind', 'nodes', 'electionTimeout', 'electionTimeoutMin', 'timeoutWidth', 'heartbeat'] as const).map(
    (id) => inSentence(SETTINGS[id].label),
  ),
);

/** Returns phrases for the kind of trial, the nodes, the timeouts and the heartbeat, as far as a sweep holds them constant. */
export function fixedDesign(sweep: Sweep): string[] {
  const { kind, nodes } = SETTINGS;
  return baseFacts(sweep).flatMap(([name, value]) => {
    const phrased = [kind, nodes].find(({ label }) => inSentence(label) === name);
    return DESIGN.has(name) ? (phrased?.phrase(sweep.base) ?? `${name} ${value}`) : [];
  });
}

/** Returns the network, the load and the phrases of `assumptionsInWords` that hold in every cell, and any assumed write rate. */
export function sweepAssumptions(sweep: Sweep): string[] {
  const { base, scaled } = withFailureSettings(sweep);
  const varied = [...variedIn(sweep), ...scaled].map((id) => SETTINGS[id].path);
  return [
    ...sharedBesidesAssumptions([{ experiment: base }], [...varied, ...NOT_ASSUMPTIONS]),
    ...[...scaledFacts(scaled), ...pingLossFacts(sweep)].map((fact) => fact.join(' ')),
    ...anyLossInWords(base.cluster, varied),
    ...assumptionsInWords(base, varied),
    ...(assumesWriteRate(sweep)
      ? [`${ASSUMED_WRITES_PER_SECOND} writes per second assumed without load`]
      : []),
  ];
}

/** Whether any cell's calculated spurious elections depend on a rate of writes that nobody stated. */
function assumesWriteRate(sweep: Sweep): boolean {
  // A list of sweeps asks for each, and resolving the cells of a large one is slow.
  if (isNone(sweep.base.environment.persist) && sweep.axes.every(({ parameter }) => parameter !== 'persist'))
    return false;
  return cellExperiments(sweep).some((cell) => {
    if (cell === null || !cell.cluster.checkQuorum || !KIND_TRAITS[cell.kind].elects) return false;
    const { assumed, persist } = describeExperiment(cell);
    return assumed.writesPerSecond && !isNone(persist);
  });
}

function pingLossFacts(sweep: Sweep): Fact[] {
  const losses = [...new Set(cellLossesInWords(sweep))];
  return losses.length === 0 ? [] : [['loss', `${losses.join(' or ')}, from each cell’s ping files`]];
}

/** Formats the heartbeat as a percentage of the minimum timeout. */
export function heartbeatShare(
  { cluster: { heartbeatMs, electionTimeoutMinMs } }: Sweep['base'],
  digits = 3,
): string {
  return `${Number(((heartbeatMs / electionTimeoutMinMs) * 100).toPrecision(digits))}%`;
}
