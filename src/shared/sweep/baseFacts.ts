import { count } from '../basics/format';
import { precisionInWords } from '../experiment/precision';
import { anyLossInWords, assumptionsInWords } from '../settings/assumptions';
import { describeSettings, inSentence } from '../settings/describe';
import { SETTINGS } from '../settings/settings';
import { cellLossesInWords } from './fileLoss';
import type { Sweep } from './sweep';

type Fact = readonly [name: string, value: string];

/** Lists the settings that a sweep holds constant, as name-value pairs. Unremarkable defaults are omitted. */
export function baseFacts(sweep: Sweep): readonly Fact[] {
  const { base, axes, stop, heartbeat } = sweep;
  const losses = pingLossFacts(sweep);
  const varied = new Set(axes.flatMap(({ parameter }) => SETTINGS[parameter].decides));
  if (losses.length > 0) varied.add('loss');
  const keepsShare = varied.has('timeoutMin') && heartbeat === 'proportional';
  const shared = describeSettings(base, 'short').flatMap(({ label, value, decides }): Fact[] => {
    const left = decides.filter((what) => !varied.has(what));
    if (left.length < decides.length) {
      // If the sweep varies only one end of the timeout range, show the other end.
      const { label: end, valueInWords } =
        SETTINGS[left[0] === 'timeoutMin' ? 'electionTimeoutMin' : 'electionTimeoutMax'];
      return left.length === 0 ? [] : [[inSentence(end), valueInWords(base)]];
    }
    const own = keepsShare && decides.includes('heartbeat') ? shareInWords(base) : value;
    return [[inSentence(label), own ?? '']];
  });
  const end = 'trials' in stop ? `after ${count(stop.trials)} trials` : `at ${precisionInWords(stop)}`;
  return [...shared, ...losses, ['each cell stops', end]];
}

/** Returns the loss and the phrases of `assumptionsInWords` that hold in every cell of a sweep. */
export function sweepAssumptions(sweep: Sweep): string[] {
  const { base, axes } = sweep;
  const varied = axes.map(({ parameter }) => SETTINGS[parameter].path);
  return [
    ...pingLossFacts(sweep).map((fact) => fact.join(' ')),
    ...anyLossInWords(base.cluster, varied),
    ...assumptionsInWords(base, varied),
  ];
}

function pingLossFacts(sweep: Sweep): Fact[] {
  const losses = [...new Set(cellLossesInWords(sweep))];
  return losses.length === 0 ? [] : [['loss', `${losses.join(' or ')}, from each cell’s ping files`]];
}

function shareInWords({ cluster: { heartbeatMs, electionTimeoutMinMs } }: Sweep['base']): string {
  return `${Number(((heartbeatMs / electionTimeoutMinMs) * 100).toPrecision(3))}% of the minimum timeout`;
}
