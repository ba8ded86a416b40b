import { z } from 'zod';
import { seedSchema, type Engine } from '../experiment/fields';
import { FIGURE_16_LINES, type DowntimeStatistics, type Figure16Line } from './figure16';
import type { Step } from '../basics/histogram';
import type { ReferenceVerdict } from './verdict';

/** This file defines types for comparing results with published experiments. Terms follow docs/references.md. */

/** How far a model may deviate from a published line of Figure 16, apart from sampling error. */
export interface Figure16Tolerance {
  /** Limit on |reproduced median ÷ published median − 1|. */
  readonly median: number;
  /** Limit on the gap between the reproduced and published CDFs, 0 to 1; see `Figure16Comparison.distance`. */
  readonly distance: number;
}

/** Number of trials behind each judged line of the published Figure 16. */
export const FIGURE_16_TRIALS = 1000;

/** Returns a line's tolerance, or null for the line with a fixed timeout, whose downtime depends only on chance. */
export function figure16Tolerance({ minMs, maxMs }: Figure16Line): Figure16Tolerance | null {
  if (minMs === maxMs) return null;
  return { median: maxMs - minMs === 1 ? 0.15 : 0.05, distance: 0.08 };
}

export interface Figure16Differences {
  /** Relative difference of the medians: reproduced ÷ published − 1. */
  readonly medianDifference: number;
  /**
   * The largest gap between the reproduced and published CDFs at the published quantiles, 0 to 1. A lower bound on the
   * Kolmogorov–Smirnov distance, which would need the individual published trials.
   */
  readonly distance: number;
}

export interface Figure16Comparison extends Figure16Differences {
  readonly line: Figure16Line;
  readonly engine: Engine;
  readonly trials: number;
  /** Statistics of the reproduced downtimes, ms. */
  readonly ours: DowntimeStatistics;
  /** Null if the line has no tolerance. */
  readonly verdict: ReferenceVerdict | null;
  /** The comparison for clean trials only. Null for a simulation, in which all trials are clean. */
  readonly clean: { readonly trials: number; readonly differences: Figure16Differences | null } | null;
}

/** Figure 16's randomized lines. Real nodes run the fixed-timeout line only on request: a trial takes a minute. */
export const FIGURE_16_RANDOMISED: readonly Figure16Line[] = FIGURE_16_LINES.filter(isRandomised);

export interface Figure16Progress {
  readonly line: Figure16Line;
  /** Number of Figure 16's lines (timeout ranges) reproduced so far, out of `lines`. */
  readonly finished: number;
  readonly lines: number;
  /** Number of trials finished for the current line of Figure 16, out of `total`. */
  readonly done: number;
  readonly total: number;
  /** Number of the current line's finished trials that are contaminated, for example by a late timer. */
  readonly contaminated: number;
  /** Estimated time until the whole reproduction is finished. Null until it can be estimated. */
  readonly remainingMs: number | null;
}

export interface ThesisWanSetting {
  /** Number of servers that are down, out of five. */
  readonly failed: number;
  readonly publishedMeanMs: number;
}

/** Mean WAN election times from Ongaro, Consensus: Bridging Theory and Practice (2014), chapter 9. */
export const THESIS_WAN_SETTINGS: readonly ThesisWanSetting[] = [
  { failed: 0, publishedMeanMs: 430 },
  { failed: 1, publishedMeanMs: 469 },
  { failed: 2, publishedMeanMs: 632 },
];

/** Number of elections behind each published mean of the thesis. */
export const THESIS_WAN_TRIALS = 10_000;

/** Limit on |simulated mean ÷ published mean − 1|, apart from sampling error. */
export const THESIS_WAN_TOLERANCE = 0.04;

export interface ThesisWanComparison extends ThesisWanSetting {
  readonly elections: number;
  /** The simulated mean election time with its 95% confidence interval, ms. */
  readonly simulated: { readonly mean: number; readonly low: number; readonly high: number };
  /** Relative difference of the means: simulated ÷ published − 1. */
  readonly meanDifference: number;
  readonly verdict: ReferenceVerdict;
}

/** Maximum trials per reproduction started from the UI, which keeps waits short. The CLI is not bound by this limit. */
const MOST_REFERENCE_TRIALS = 20_000;

const trials = z.int().min(2).max(MOST_REFERENCE_TRIALS);

export const figure16RequestSchema = z.strictObject({
  /** 0-based index into `FIGURE_16_LINES`. */
  line: z
    .int()
    .min(0)
    .max(FIGURE_16_LINES.length - 1),
  trials,
  seed: seedSchema,
});

export const thesisWanRequestSchema = z.strictObject({
  /** 0-based index into `THESIS_WAN_SETTINGS`. */
  setting: z
    .int()
    .min(0)
    .max(THESIS_WAN_SETTINGS.length - 1),
  trials,
  seed: seedSchema,
});

export interface ReproducedLine {
  readonly comparison: Figure16Comparison;
  /** The reproduced downtime CDF, thinned to a few hundred points, with x in ms. */
  readonly steps: readonly Step[];
}

/** Maximum trials per line of Figure 16 on real nodes in the UI. Each line takes minutes. */
export const MOST_MEASURED_TRIALS = 1000;

export const measureFigure16RequestSchema = z.strictObject({
  /** 0-based indices into `FIGURE_16_LINES`. The fixed-timeout line is rejected: it takes an hour on real nodes. */
  lines: z
    .array(figure16RequestSchema.shape.line)
    .min(1)
    .refine((lines) => lines.every((line) => isRandomised(FIGURE_16_LINES[line])), {
      error: 'a line without randomness takes an hour on real nodes: measure it from the command line',
    }),
  trials: z.int().min(2).max(MOST_MEASURED_TRIALS),
  seed: seedSchema,
});
export type MeasureFigure16Request = z.infer<typeof measureFigure16RequestSchema>;

function isRandomised(line: Figure16Line | undefined): boolean {
  return line !== undefined && line.minMs < line.maxMs;
}

export interface Figure16Measurement {
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  readonly request: MeasureFigure16Request;
  /** The latest progress report, or null before the first one. */
  readonly progress: Figure16Progress | null;
  /** The lines of Figure 16 reproduced so far. If the reproduction was stopped, the last may have fewer trials. */
  readonly lines: readonly ReproducedLine[];
  /** The reason the reproduction failed, or the reason a line was most recently abandoned. Null if neither happened. */
  readonly problem: string | null;
}
