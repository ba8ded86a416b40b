import { asSentence } from '../../../shared/basics/format';
import { lead, text, type Block } from '../../../shared/blocks/blocks';
import {
  figure16Table,
  fittedDelaysInWords,
  REFERENCE_VERDICTS,
  thesisWanTable,
} from '../../../shared/blocks/referenceBlocks';
import type { Engine } from '../../../shared/experiment/fields';
import {
  FIGURE_16_TRIALS,
  figure16Tolerance,
  type Figure16Comparison,
  THESIS_WAN_TOLERANCE,
  THESIS_WAN_TRIALS,
  type ThesisWanComparison,
} from '../../../shared/reference/reference';
import type { ReferenceVerdict } from '../../../shared/reference/verdict';
import { dkwHalfWidth } from '../../../lab/statistics/ecdf';
import { blocksAsText } from '../../../terminal/io/blockLines';

export interface Reproduction {
  /** Null if the run was incomplete or nothing was evaluated. */
  readonly verdict: ReferenceVerdict | null;
  readonly trials: number;
  readonly seed: number;
  /** Folder that holds the runs and the CSV file. */
  readonly folder: string;
}

const SHOWN = ['p10', 'p50', 'p90', 'p95', 'p99', 'mean'] as const;

export function figure16AsText(
  comparisons: readonly Figure16Comparison[],
  { engine, trials, seed, verdict, folder }: Reproduction & { readonly engine: Engine },
): string {
  const how = `${engine === 'processes' ? 'real nodes' : 'simulated'} · ${trials} trials per line · seed ${seed}`;
  const blocks = [
    lead({ text: 'Raft paper, Figure 16', detail: how }),
    figure16Table(
      comparisons.map((ours) => ({ line: ours.line, ours })),
      SHOWN,
    ),
    verdictBlock(
      verdict,
      'medians within 5% (150–151: 15%) and fractions within 0.08 of the published values',
    ),
    text(fittedDelaysInWords(engine)),
    trials < FIGURE_16_TRIALS &&
      text(
        `With ${trials} trials, chance alone shifts a fraction by up to ${dkwHalfWidth(trials).toFixed(2)}: a reproduction needs at least ${FIGURE_16_TRIALS}.`,
      ),
    text(`Saved to ${folder}`),
  ];
  return blocksAsText(blocks, Infinity);
}

export function figure16AsJson(
  comparisons: readonly Figure16Comparison[],
  reproduction: Reproduction,
): string {
  const lines = comparisons.map(
    ({ line, engine, trials: done, ours, medianDifference, distance, verdict, clean }) => ({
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
      within: isReproduced(verdict),
      verdict,
      clean,
    }),
  );
  return json(reproduction, { lines });
}

export function thesisWanAsText(
  comparisons: readonly ThesisWanComparison[],
  { trials, seed, verdict, folder }: Reproduction,
): string {
  return blocksAsText([
    lead({
      text: "Ongaro's thesis, wide area",
      detail: `mean time to elect · simulated · ${trials} elections per setting · seed ${seed}`,
    }),
    thesisWanTable(comparisons),
    verdictBlock(verdict, `means within ${THESIS_WAN_TOLERANCE * 100}% of the published values`),
    verdict === 'too-few' && text(`A verdict needs ${THESIS_WAN_TRIALS} elections per setting.`),
    text(`Saved to ${folder}`),
  ]);
}

export function thesisWanAsJson(
  comparisons: readonly ThesisWanComparison[],
  reproduction: Reproduction,
): string {
  const settings = comparisons.map((comparison) => ({
    ...comparison,
    within: isReproduced(comparison.verdict),
    tolerance: THESIS_WAN_TOLERANCE,
  }));
  return json(reproduction, { settings });
}

function json({ verdict, trials, seed, folder }: Reproduction, results: object): string {
  const reproduced = isReproduced(verdict);
  return JSON.stringify({ reproduced, verdict, trials, seed, ...results, folder }, null, 2);
}

function isReproduced(verdict: ReferenceVerdict | null): boolean | null {
  return verdict && verdict === 'reproduced';
}

function verdictBlock(verdict: ReferenceVerdict | null, meaning: string): Block {
  if (verdict === null)
    return lead({ text: 'Not evaluated.', detail: `Requires all requested results, with ${meaning}.` });
  const shown = REFERENCE_VERDICTS[verdict];
  const detail = `Requires ${meaning}, apart from sampling error.`;
  return lead({ ...shown, text: asSentence(shown.text), detail });
}
