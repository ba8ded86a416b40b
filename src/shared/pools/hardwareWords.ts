import { duration, inSeries } from '../basics/format';
import { same } from '../basics/same';
import { hasNodeTimeouts } from '../cluster/nodeTimeouts';
import { predictedWrite } from '../experiment/chargedWrites';
import { atSettingInWords, serversInWords } from '../predict/improvement';
import { exceedsBeyondChance, type JudgedRange } from '../predict/measuredRanges';
import { costsOf, splitsAgainst } from '../verdict/reasonWords';
import { reachVerdict } from '../verdict/verdict';
import { rivalsKey } from './design';
import { changesTo, type Labelled } from './designNames';

/** A measured design with the figures by which it is judged. */
export type JudgedDesign = JudgedRange & Labelled;

const MOST_NAMED = 2;

/**
 * Says what other hardware gains and costs against a design, with a sentence on the best design of each. The newest
 * hardware is named even if it gains nothing.
 *
 * @param others the designs with other hardware than `own`, newest first
 */
export function hardwareInWords(own: JudgedDesign, others: readonly JudgedDesign[]): string {
  if (own.p99.value === Infinity || hasNodeTimeouts(own.settings)) return '';
  const plain = others.filter(({ settings, doubt }) => !hasNodeTimeouts(settings) && !doubt);
  return [...Map.groupBy(plain, ({ settings }) => rivalsKey(settings)).values()]
    .flatMap((rivals) => reachVerdict(rivals).winner ?? [])
    .filter((best, at) => at === 0 || gainsOf(best, own).length > 0)
    .slice(0, MOST_NAMED)
    .map((best) => sentenceOn(best, own))
    .join(' ');
}

function gainsOf(other: JudgedDesign, own: JudgedDesign): string[] {
  const savedServers = own.settings.nodes - other.settings.nodes;
  return [
    savedServers > 0 && serversInWords(savedServers, 'fewer'),
    exceedsBeyondChance(own.splits, other.splits) && splitsAgainst(other, own),
    exceedsBeyondChance(own.p99, other.p99) && `a p99 ${duration(own.p99.value - other.p99.value)} shorter`,
  ].filter((gain) => gain !== false);
}

function sentenceOn(other: JudgedDesign, own: JudgedDesign): string {
  const name = `${inSeries(changesTo(other, own))}${atSettingInWords(other.timeouts, own.timeouts)}`;
  const addedServers = other.settings.nodes - own.settings.nodes;
  const price = [
    addedServers > 0 && serversInWords(addedServers, 'more'),
    !same(predictedWrite(other.settings), predictedWrite(own.settings)) && 'other disks',
  ].filter((cost) => cost !== false);
  const costs = inSeries([...price, ...costsOf(other, own)]);
  return `With ${name}: ${inSeries(gainsOf(other, own)) || 'no clear gain over that'}${costs && `, for ${costs}`}.`;
}
