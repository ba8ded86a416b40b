import { lead, text, type Block } from '../../../shared/blocks/blocks';
import { figure16Table, thesisWanTable } from '../../../shared/blocks/referenceBlocks';
import type { Engine } from '../../../shared/experiment/experiment';
import {
  FIGURE_16_ENOUGH_TRIALS,
  figure16Tolerance,
  type Figure16Comparison,
  THESIS_WAN_TOLERANCE,
  type ThesisWanComparison,
} from '../../../shared/reference/reference';
import { dkwHalfWidth } from '../../../lab/statistics/ecdf';
import { blocksAsText } from '../../../terminal/io/blockLines';

export interface Reproduction {
  /** Whether the results match the published ones; null if the run was incomplete or nothing was evaluated. */
  readonly reproduced: boolean | null;
  readonly trials: number;
  readonly seed: number;
  /** Folder that holds the runs and the CSV file. */
  readonly folder: string;
}

const SHOWN = ['p10', 'p50', 'p90', 'p95', 'p99', 'mean'] as const;

export function figure16AsText(
  comparisons: readonly Figure16Comparison[],
  { engine, trials, seed, reproduced, folder }: Reproduction & { readonly engine: Engine },
): string {
  const how = `${engine === 'processes' ? 'real nodes' : 'simulated'} · ${trials} trials per line · seed ${seed}`;
  const blocks = [
    lead({ text: 'Raft paper, Figure 16', detail: how }),
    figure16Table(
      comparisons.map((ours) => ({ line: ours.line, ours })),
      SHOWN,
    ),
    verdict(
      reproduced,
      'medians within 5% (150–151: 15%) and fractions within 0.08 of the published values; 150–150 is not evaluated',
    ),
    trials < FIGURE_16_ENOUGH_TRIALS &&
      text(
        `With ${trials} trials, chance alone shifts a fraction by up to ${dkwHalfWidth(trials).toFixed(2)}: a reproduction needs at least ${FIGURE_16_ENOUGH_TRIALS}.`,
      ),
    text(`Saved to ${folder}`),
  ];
  return blocksAsText(blocks, Infinity);
}

export function figure16AsJson(
  comparisons: readonly Figure16Comparison[],
  { reproduced, trials, seed, folder }: Reproduction,
): string {
  const lines = comparisons.map(
    ({ line, engine, trials: done, ours, medianDifference, distance, within, clean }) => ({
      engine,
      electionTimeoutMinMs: line.minMs,
      electionTimeoutMaxMs: line.maxMs,
      publishedTrials: line.trials,
      published: line.published,
      trials: done,
      ours,
      medianDifference,
      distance,
      tolerance: figure16Tolerance(line),
      within,
      clean,
    }),
  );
  return json({ reproduced, trials, seed, lines, folder });
}

export function thesisWanAsText(
  comparisons: readonly ThesisWanComparison[],
  { trials, seed, reproduced, folder }: Reproduction,
): string {
  return blocksAsText([
    lead({
      text: "Ongaro's thesis, wide area",
      detail: `mean time to elect · simulated · ${trials} elections per setting · seed ${seed}`,
    }),
    thesisWanTable(comparisons),
    verdict(reproduced, `means within ${THESIS_WAN_TOLERANCE * 100}% of the published values`),
    text(`Saved to ${folder}`),
  ]);
}

export function thesisWanAsJson(
  comparisons: readonly ThesisWanComparison[],
  { reproduced, trials, seed, folder }: Reproduction,
): string {
  const settings = comparisons.map((comparison) => ({ ...comparison, tolerance: THESIS_WAN_TOLERANCE }));
  return json({ reproduced, trials, seed, settings, folder });
}

function json(value: unknown): string {
  return JSON.stringify(value, null, 2);
}

function verdict(reproduced: boolean | null, meaning: string): Block {
  if (reproduced === null)
    return lead({ text: 'Not evaluated.', detail: `Requires all requested results, with ${meaning}.` });
  return lead({
    text: reproduced ? 'Reproduced.' : 'Not reproduced.',
    tone: reproduced ? 'good' : 'bad',
    detail: `Requires ${meaning}.`,
  });
}
