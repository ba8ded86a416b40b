import { settingsById, type LinkSnapshot } from '../../shared/cluster/clusterSnapshot';
import type { LinkRule, ToNode } from '../../shared/cluster/control/toNode';
import type { Distribution } from '../../shared/delays/distribution';
import { linkDelays } from '../../shared/delays/places';
import type { NodeId } from '../../shared/basics/ids';
import type { LossBursts } from '../../shared/cluster/lossBursts';
import { monotonicMs } from '../../shared/basics/time';
import { linkSnapshots, NO_FAULTS, rulesOf, type LinkFaults } from './linkFaults';
import { slowedLink } from './slowMotion';
import type { Tuning } from './tuning';

/** A change takes effect this long after the lab sends it, ms: by then every node has received it. */
export const LEAD_MS = 8;

/** The links of a cluster, and the rules that its nodes follow for them. */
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
  ) {
    this.#servers = servers;
    this.#tuning = tuning;
    this.#send = send;
  }

  get faults(): LinkFaults {
    return this.#faults;
  }

  /** All delays as they are now: the cluster's, and those of single links. */
  get delays(): readonly Distribution[] {
    const own = [...this.#faults.conditions.values()].flatMap(({ delay }) => delay ?? []);
    return [...linkDelays(this.#tuning.settings), ...own].map((delay) => this.#slowed(delay));
  }

  /** The rules for a node's outgoing links. */
  rules(node: NodeId): LinkRule[] {
    const all = { ...settingsById(this.#tuning), lossBursts: this.#lossBursts };
    return rulesOf(this.#faults, node, this.#servers(), all).map((rule) => ({
      ...rule,
      delay: this.#slowed(rule.delay),
    }));
  }

  #slowed(delay: Distribution): Distribution {
    return slowedLink(delay, this.#tuning.settings, this.#tuning.slowdown);
  }

  snapshot(): LinkSnapshot[] {
    return linkSnapshots(this.#faults, this.#servers());
  }

  /**
   * Changes the faults of links, on all nodes at the same moment: at `atMs`, or as soon as possible.
   * @returns that moment, monotonic ms
   */
  change(faults: LinkFaults, atMs?: number): number {
    this.#faults = faults;
    return this.refresh(atMs);
  }

  /** On every link, besides the loss in the settings. */
  get lossBursts(): LossBursts | null {
    return this.#lossBursts;
  }

  /** @returns as `change` */
  setLossBursts(lossBursts: LossBursts | null): number {
    this.#lossBursts = lossBursts;
    return this.refresh();
  }

  /**
   * Sends all nodes their rules: the settings have changed, or `impose` ends.
   * @param applyAtMs at least `LEAD_MS` ahead
   * @returns when the rules take effect, monotonic ms
   */
  refresh(applyAtMs = monotonicMs() + LEAD_MS): number {
    this.#sendRules(applyAtMs, (node) => this.rules(node));
    return applyAtMs;
  }

  /** Replaces all nodes' rules for a while: from `fromMs` until the next change. */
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
