import { adviceEvidence, assumptionSection, environmentInWords } from '../../../shared/blocks/adviceBlocks';
import { judgedSettings, systemSection, verdictBlocks } from '../../../shared/blocks/systemAdviceBlocks';
import { text } from '../../../shared/blocks/blocks';
import { siteSections } from '../../../shared/blocks/siteBlocks';
import { constantPairs } from '../../../shared/delays/places';
import type { AdviceBase } from '../../../shared/predict/advice';
import { caveatsInWords } from '../../../shared/predict/caveatWords';
import { isSameSetting } from '../../../shared/predict/sameSetting';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import { blocksAsText } from '../../../terminal/io/blockLines';
import type { Answer } from './answer';
import { answerBlocks, predictionAsText } from './printedPrediction';

/** Formats the answer of `predict`, followed by the evidence for its range. */
export function adviceAsText({ prediction, asked, range, advice: withEvidence }: Answer): string {
  const advice = withEvidence();
  if (range === null || advice === null) return predictionAsText(prediction, asked, null);
  const { current, recommended, caveats, assumptions } = advice;
  return blocksAsText([
    answerBlocks(prediction, asked, { ...range, why: advice.why }),
    text(isSameSetting(recommended, current) ? [] : caveatsInWords(caveats, recommended), 'warn'),
    text(
      'This range is for your own implementation. For etcd, Consul or another system, run raft-lab advise --for <system>.',
    ),
    adviceEvidence(advice),
    assumptionSection({ assumptions: [...assumptions, ...spreadHint(advice, '')] }),
  ]);
}

/** Formats a system's advice as terminal text: the verdict, the configuration to paste, then the evidence. */
export function systemAdviceAsText(advice: SystemAdvice): string {
  const { present, evidence } = advice.request;
  const missing = [
    ...(present === undefined ? ['--present FILE'] : []),
    ...(evidence?.sources.nodes === 'assumed' ? ['--nodes N'] : []),
    ...(evidence?.observed === undefined ? ['--elections-per-day N'] : []),
    ...(evidence?.sources.persist === 'assumed' ? ['--persist empirical:FILE'] : []),
  ];
  const hint = missing.length === 0 ? [] : [`To replace assumptions, add ${missing.join(', ')}.`];
  const { preVote, checkQuorum } = advice.present.setting.timing;
  const assumed = environmentInWords({
    evidence,
    environment: { ...advice.request.environment, preVote, checkQuorum },
  });
  return blocksAsText([
    verdictBlocks(advice, text(assumed, 'soft')),
    judgedSettings(advice).map(({ block }) => block),
    siteSections(advice.leaders),
    assumptionSection({
      assumptions: [...advice.assumptions, ...hint, ...spreadHint(advice, ', --latency empirical:FILE')],
    }),
    systemSection(advice),
  ]);
}

/** @param other a further way, which the command has only for another system */
function spreadHint({ request }: AdviceBase, other: string): string[] {
  return constantPairs(request.environment).length === 0
    ? []
    : [`For a spread between sites, add --round-trip MS with --round-trip-p99 MS${other} or --jitter MS.`];
}
