import { failuresCommand } from '../../../lab/report/failuresCommand';
import {
  adviceEvidence,
  adviceTrade,
  assumptionSection,
  environmentInWords,
  judgedSettings,
  recommendationLead,
  systemSection,
  verdictBlocks,
} from '../../../shared/blocks/adviceBlocks';
import { text } from '../../../shared/blocks/blocks';
import { siteSections } from '../../../shared/blocks/siteBlocks';
import type { NamedFile } from '../../../shared/delays/linkFiles';
import { constantPairs } from '../../../shared/delays/places';
import type { Advice, AdviceBase } from '../../../shared/predict/advice';
import { describeAdvised } from '../../../shared/predict/adviceEnvironment';
import { isAssumedHeartbeat } from '../../../shared/predict/adviceFigures';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import { blocksAsText } from '../../../terminal/io/blockLines';

/** @param files the files from which the request's delays were read */
export function adviceAsText(advice: Advice, files: readonly NamedFile[]): string {
  return blocksAsText([
    recommendationLead(advice, isAssumedHeartbeat(advice.request, advice.recommended.heartbeatMs)),
    text(environmentInWords(advice.request), 'soft'),
    text(
      'This range is for your own implementation. For etcd, Consul or another system, add --for <system>.',
    ),
    adviceTrade(advice, failuresCommand(describeAdvised(advice.request), files, advice)),
    adviceEvidence(advice),
    assumptionSection({ assumptions: [...advice.assumptions, ...spreadHint(advice)] }),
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
    assumptionSection({ assumptions: [...advice.assumptions, ...hint, ...spreadHint(advice)] }),
    systemSection(advice),
  ]);
}

function spreadHint({ request }: AdviceBase): string[] {
  return constantPairs(request.environment).length === 0
    ? []
    : [
        'For a spread between sites, add --round-trip MS with --round-trip-p99 MS, --latency empirical:FILE or --jitter MS.',
      ];
}
