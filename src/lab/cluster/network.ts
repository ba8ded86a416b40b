import { settingsById, type LinkSnapshot } from '../../shared/cluster/clusterSnapshot';
import type { LinkRule, ToNode } from '../../shared/cluster/control/toNode';
import type { Distribution } from '../../shared/delays/distribution';
import { linkDelays } from '../../shared/delays/places';
import { nextMessageMs, retransmissionOn, type Retransmission } from '../../shared/delays/retransmission';
import { scaledDelay } from '../../shared/delays/scaledDelay';
import type { NodeId } from '../../shared/basics/ids';
import type { LossBursts } from '../../shared/cluster/lossBursts';
import type { ClusterClock } from '../basics/clusterClock';
import { linkSnapshots, NO_FAULTS, rulesOf, type LinkFaults } from './linkFaults';
import { slowedLink } from './slowMotion';
import type { Tuning } from './tuning';

/** Delay between sending a change and its taking effect, in which every node normally receives it, cluster ms. */
export const LEAD_MS = 8;

export class Network {
  readonly #servers: () => readonly NodeId[];
  readonly #tuning: Pick<Tuning, 'settings' | 'placesById' | 'slowdown'>;
  readonly #send: (node: NodeId, message: ToNode) => void;
  #faults = NO_FAULTS;
  #lossBursts: LossBursts | null = null;

  constructor(
    servers: () => readonly NodeId[],
    tuning: Pick<Tuning, 'settings' | 'placesById' | 'slowdown'>,
    send: (node: NodeId, message: ToNode) => void,
    private readonly clock: ClusterClock,
  ) {
    this.#servers = servers;
    this.#tuning = tuning;
    this.#send = send;
  }

  get faults(): LinkFaults {
    return this.#faults;
  }

  /** The configured link delay distributions, cluster-wide and per link, scaled for slow motion. */
  get delays(): readonly Distribution[] {
    const own = [...this.#faults.conditions.values()].flatMap(({ delay }) => delay ?? []);
    return [...linkDelays(this.#tuning.settings), ...own].map((delay) => this.#slowed(delay));
  }

  rules(node: NodeId): LinkRule[] {
    const all = { ...settingsById(this.#tuning), lossBursts: this.#lossBursts };
    return rulesOf(this.#faults, node, this.#servers(), all).map((rule) => {
      const delay = this.#slowed(rule.delay);
      return { ...rule, delay, ...(all.transport === 'tcp' && { tcp: this.#retransmission(delay) }) };
    });
  }

  /** Returns a link's retransmission, which slow motion stretches as a whole. @param slowed the link's delay */
  #retransmission(slowed: Distribution): Retransmission {
    const { settings, slowdown } = this.#tuning;
    const { firstMs, timeoutMs } = retransmissionOn(
      scaledDelay(slowed, 1 / slowdown),
      nextMessageMs(settings),
    );
    return { firstMs: slowdown * firstMs, timeoutMs: slowdown * timeoutMs };
  }

  #slowed(delay: Distribution): Distribution {
    return slowedLink(delay, this.#tuning.settings, this.#tuning.slowdown);
  }

  snapshot(): LinkSnapshot[] {
    return linkSnapshots(this.#faults, this.#servers());
  }

  /**
   * Replaces the link faults on all nodes simultaneously, at `atMs` or by default as soon as possible.
   * @returns when the change takes effect, cluster ms
   */
  change(faults: LinkFaults, atMs?: number): number {
    this.#faults = faults;
    return this.refresh(atMs);
  }

  /** Bursty packet loss on every link, in addition to the loss in the settings. Null if there is none. */
  get lossBursts(): LossBursts | null {
    return this.#lossBursts;
  }

  /** Sets bursty packet loss on every link. @returns when the change takes effect, cluster ms */
  setLossBursts(lossBursts: LossBursts | null): number {
    this.#lossBursts = lossBursts;
    return this.refresh();
  }

  /**
   * Sends every node its current link rules, after a change of settings or to undo `impose`.
   * @param applyAtMs when the rules take effect; by default `LEAD_MS` from now
   * @returns `applyAtMs`, cluster ms
   */
  refresh(applyAtMs = this.clock.nowMs() + LEAD_MS): number {
    this.#sendRules(applyAtMs, (node) => this.rules(node));
    return applyAtMs;
  }

  /** Temporarily overrides all nodes' link rules, from `fromMs` until the next change or refresh. */
  impose(fromMs: number, replace: (rules: readonly LinkRule[], node: NodeId) => readonly LinkRule[]): void {
    this.#sendRules(fromMs, (node) => replace(this.rules(node), node));
  }

  #sendRules(applyAtMs: number, rules: (node: NodeId) => readonly LinkRule[]): void {
    for (const node of this.#servers()) {
      const links = rules(node);
      if (links.length > 0) this.#send(node, { type: 'links', applyAtMs, links: [...links] });
    }
  }
}
