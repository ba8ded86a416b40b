import type { Telemetry } from '../../shared/cluster/control/toLab';
import type { ClusterSettings } from '../../shared/cluster/settings';
import type { Strain } from '../../shared/cluster/strain';
import { promisesStorm, READ_EVERY_MS, StrainGauge } from './strainGauge';

interface GuardedCluster {
  nowMs(): number;
  /** Whether a measurement uses the nodes, which must then stay exact whatever that costs. */
  isMeasured(): boolean;
  setHectic(isHectic: boolean): void;
  /** Stops the nodes' timers, and returns a function that restarts them. */
  halt(): () => void;
}

/** Keeps a cluster from taking the processors that its window needs. The guard does nothing until `start`. */
export class StrainGuard {
  #strain: Strain | undefined;
  #gauge: StrainGauge | null = null;
  #timer: NodeJS.Timeout | undefined;
  #endHalt: (() => void) | null = null;

  constructor(private readonly cluster: GuardedCluster) {}

  get strain(): Strain | undefined {
    return this.#strain;
  }

  start(): void {
    const gauge = (this.#gauge = new StrainGauge(this.cluster.nowMs()));
    this.#timer = setInterval(() => {
      const next = gauge.read(this.#strain, this.cluster.nowMs());
      if (!this.cluster.isMeasured()) this.#become(next);
    }, READ_EVERY_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  observe(report: Telemetry, peers: number): void {
    this.#gauge?.observe(report, peers, this.cluster.nowMs());
    if (this.#gauge?.isSurging === true) this.#brace();
  }

  /** Call before the nodes get new settings. Once a storm has begun, the lab may get too little time to react. */
  expect(settings: ClusterSettings): void {
    this.resume();
    if (this.#gauge !== null && promisesStorm(settings)) this.#brace();
  }

  #brace(): void {
    if (this.#strain === undefined && !this.cluster.isMeasured()) this.#become('hectic');
  }

  /** Lets a halted cluster run. The cluster is halted again if it is still too much. */
  resume(): void {
    if (this.#strain === 'halted') this.#become('hectic');
  }

  /** Makes the nodes run with exact timers and prompt reports. */
  relax(): void {
    this.#become(undefined);
  }

  #become(next: Strain | undefined): void {
    const before = this.#strain;
    if (next === before) return;
    this.#strain = next;
    if (before === undefined || next === undefined) this.cluster.setHectic(next !== undefined);
    this.#endHalt?.();
    this.#endHalt = next === 'halted' ? this.cluster.halt() : null;
  }
}
