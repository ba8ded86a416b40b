import { cached } from '../../../shared/basics/cache';
import { wilson } from '../../../shared/basics/proportion';
import type { ElectionRules } from '../../../shared/systems/elections';
import { afterWork } from '../cancellation';
import { Crashes, type CrashLog } from './crashes';
import { Failovers } from './failover';
import type { FailoverEnvironment } from './failoverEnvironment';
import { eventCostIn, slownessOf, stopRule, type Progress, type SampleSize } from './sampleSize';

/** Events between two looks at a cancellation: a few milliseconds. */
const EVENTS_PER_LOOK = 20_000;

const SLOWEST_SHARE = 0.01;
/** Minimum number of crashes that miss a limit before a sample ends early, to rule out an unlucky start. */
const FEWEST_MISSES = 10;
/** Factor by which a setting must exceed a limit for its sample to end early. Closer ones are simulated in full. */
const CLEAR_EXCESS = 1.25;

interface Limits {
  readonly p99DowntimeMs: number;
  readonly splitVotes: number;
}

/**
 * The simulated leader crashes of one setting. The sample only grows, and its first crashes are the same however long
 * it is, so no answer depends on what was asked before.
 */
export class CrashSample {
  readonly #failovers: Failovers;
  readonly #eventCost: number;
  readonly #slowness: number;
  readonly #log: CrashLog;
  readonly #events: number[] = [];
  /** The results by their number of crashes, and by the sizes that were asked for. */
  readonly #results = new Map<number | string, Crashes>();

  constructor(rules: ElectionRules, environment: FailoverEnvironment, seed: number) {
    const { nodes } = environment;
    this.#failovers = new Failovers(rules, environment, seed);
    this.#eventCost = eventCostIn(nodes);
    this.#slowness = slownessOf(rules, environment.loss);
    this.#log = { nodes, downtimesMs: [], oldLeaders: [], newLeaders: [], lostTerms: [] };
  }

  get crashes(): number {
    return this.#events.length;
  }

  take(size: SampleSize): Crashes {
    return cached(this.#results, keyOf(size), () => this.until(stopRule(size)));
  }

  hasTaken(size: SampleSize): boolean {
    return this.#results.has(keyOf(size));
  }

  /** Like `take`, but ends as soon as the crashes clearly miss a limit. */
  screen(size: SampleSize, limits: Limits): { readonly crashes: Crashes; readonly misses: boolean } {
    const isEnough = stopRule(size);
    const seen = { slow: 0, split: 0, misses: false };
    const crashes = this.until((progress, at) => {
      if ((this.#log.downtimesMs[at] ?? 0) >= limits.p99DowntimeMs)
        seen.misses ||= exceeds(++seen.slow, progress.crashes, SLOWEST_SHARE);
      if (progress.split > seen.split)
        seen.misses ||= exceeds(++seen.split, progress.crashes, limits.splitVotes);
      return seen.misses || isEnough(progress);
    });
    return { crashes, misses: seen.misses };
  }

  /** Returns the crashes up to the first at which `isDone`. It is given that crash's index in the log. */
  until(isDone: (progress: Progress & { split: number }, at: number, log: CrashLog) => boolean): Crashes {
    const log = this.#log;
    // V8 would change the object's shape when the events become a fraction, unless they begin as one.
    const progress = { crashes: 0, capped: 0, split: 0, events: Number.MIN_VALUE };
    let [lost, unseenEvents] = [0, 0];
    for (let at = 0; ; at++) {
      if (at === this.#events.length) unseenEvents += this.#simulate();
      progress.crashes = at + 1;
      progress.events += this.#eventCost * (this.#events[at] ?? 0);
      if (log.downtimesMs[at] === Infinity) progress.capped += 1;
      if (lost < log.lostTerms.length && log.lostTerms[lost]?.at === at)
        progress.split += Number(log.lostTerms[lost++]?.outcomes.includes('split'));
      const isLast = isDone(progress, at, log);
      if (unseenEvents > (isLast ? 0 : EVENTS_PER_LOOK)) {
        afterWork(this.#slowness * unseenEvents);
        unseenEvents = 0;
      }
      if (isLast) return cached(this.#results, progress.crashes, () => new Crashes(log, progress));
    }
  }

  /** @returns the events of the new crash */
  #simulate(): number {
    const { downtimeMs, oldLeader, newLeader, lostTerms: outcomes, events } = this.#failovers.next();
    const log = this.#log;
    if (outcomes !== null) log.lostTerms.push({ at: log.downtimesMs.length, outcomes });
    log.downtimesMs.push(downtimeMs);
    log.oldLeaders.push(oldLeader);
    log.newLeaders.push(newLeader ?? 0);
    this.#events.push(events);
    return events;
  }
}

const keyOf = (size: SampleSize): string =>
  [size.elections, size.budgetEvents, size.mostCapped?.count].join();

function exceeds(misses: number, crashes: number, limit: number): boolean {
  return misses >= FEWEST_MISSES && wilson(misses, crashes).low > CLEAR_EXCESS * limit;
}
