import { duration, percentTick, plural, threeDigits } from '../../../shared/basics/format';
import { medianOf, p99Of } from '../../../shared/delays/delayTail';
import type { Distribution } from '../../../shared/delays/distribution';
import { hasLatencyLink } from '../../../shared/delays/places';
import { GOAL_NAMES } from '../../../shared/predict/advice';
import { goalsInForce, type AdviceRequest } from '../../../shared/predict/adviceRequest';
import { goalInWords } from '../../../shared/predict/adviceFigures';
import {
  betweenSitesSourceOf,
  latencySourceOf,
  sourceOf,
  type InputName,
} from '../../../shared/predict/evidence';
import { nodesInWords } from '../../../shared/predict/inputSources';

/** Lists the goals that are in force, one line each. */
export function goalLines(request: AdviceRequest): string[] {
  const goal = goalsInForce(request);
  const { pauseMs = 0 } = request;
  return [
    ...GOAL_NAMES.filter((name) => (goal[name] ?? Infinity) < Infinity).map((name) =>
      goalInWords(name, goal),
    ),
    ...(pauseMs > 0 ? [`survive a stall of ${duration(pauseMs)}`] : []),
  ];
}

/** Summarises the environment, one line per input with its source. */
export function environmentLines({ environment, evidence }: AdviceRequest): string[] {
  const { places, latency, persist, loss, stalls, writesPerSecond } = environment;
  const from = (input: InputName, words: string): string => `${words} (${sourceOf(evidence, input)})`;
  const spread = (delay: Distribution, factor = 1): string =>
    `${threeDigits(factor * medianOf(delay))} ms, p99 ${threeDigits(factor * p99Of(delay))} ms`;
  const sites = places ? ` in ${plural(new Set(places.sites).size, 'site')}` : '';
  const link = `${places ? 'within a site' : 'round trip'} ${spread(latency, 2)} (${latencySourceOf(evidence)})`;
  return [
    `${nodesInWords({ environment, evidence })}${sites}`,
    ...(places ? [`round trips between sites (${betweenSitesSourceOf(evidence)})`] : []),
    ...(hasLatencyLink(environment) ? [link] : []),
    from('loss', `loss ${percentTick(loss)}`),
    from('persist', `writes ${spread(persist)}`),
    ...(writesPerSecond === undefined
      ? []
      : [from('writeRate', `write rate ${threeDigits(writesPerSecond)}/s`)]),
    from('stallRate', `stalls ${threeDigits(stalls.perDay)} per day`),
    from('stalls', `stall length p99 ${duration(p99Of(stalls.duration))}`),
  ];
}
