import { duration } from '../../../shared/basics/format';
import {
  adviceBlocks,
  assumptionSection,
  changeSection,
  environmentInWords,
  judgedSettings,
  leaderSection,
  systemSection,
  verdictBlocks,
} from '../../../shared/blocks/adviceBlocks';
import { lead, text } from '../../../shared/blocks/blocks';
import type { Advice } from '../../../shared/predict/advice';
import { settingInWords } from '../../../shared/predict/adviceFigures';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import { blocksAsText } from '../../../terminal/io/blockLines';

/** A range for an implementation that takes any. */
export function adviceAsText(advice: Advice): string {
  const { recommended, request } = advice;
  const title = recommended.feasible ? 'Recommended' : 'Nearest';
  return blocksAsText([
    lead({ text: `${title}  ${settingInWords(recommended)}`, tone: recommended.feasible ? 'good' : 'warn' }),
    text(
      `${environmentInWords(advice)} · median downtime ${duration(recommended.outlook.p50DowntimeMs)}`,
      'soft',
    ),
    text(
      'This range is for your own implementation. For etcd, Consul or another system, add --for <system>.',
    ),
    !request.statedGoals?.includes('p99DowntimeMs') &&
      text(`The downtime goal of ${request.goal.p99DowntimeMs} ms is a default: set yours with --goal-p99.`),
    adviceBlocks(advice),
    assumptionSection(advice),
  ]);
}

/** The verdict, then the configuration to paste, then the evidence. */
export function systemAdviceAsText(advice: SystemAdvice): string {
  const { present, evidence } = advice.request;
  const missing = [
    ...(present === undefined ? ['--present FILE'] : []),
    ...(evidence?.observed === undefined ? ['--elections-per-day N'] : []),
    ...(evidence?.sources.persist === 'assumed' ? ['--persist empirical:FILE'] : []),
  ];
  const hint = missing.length === 0 ? [] : [`To replace assumptions, add ${missing.join(', ')}.`];
  return blocksAsText([
    verdictBlocks(advice),
    judgedSettings(advice).map(({ block }) => block),
    changeSection(advice),
    leaderSection(advice.leaders),
    assumptionSection({ assumptions: [...advice.assumptions, ...hint] }),
    systemSection(advice),
  ]);
}
