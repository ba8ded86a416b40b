/**
 * Converts between the machine's monotonic time and that of a cluster whose clocks run `factor` times slower. Both
 * count from the same zero, so one conversion serves for moments and durations, and processes need agree on nothing
 * but the factor.
 *
 * Both times are plain numbers. Comments call the cluster's time "cluster ms", and the machine's "monotonic ms" or
 * "real ms". The two are equal outside fast mode, so only a test with a factor above 1 shows a mix-up.
 */
export class Stretch {
  constructor(readonly factor: number) {}

  clusterMs(realMs: number): number {
    return realMs / this.factor;
  }

  realMs(clusterMs: number): number {
    return clusterMs * this.factor;
  }
}
