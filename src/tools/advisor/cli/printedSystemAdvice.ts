import colors from 'picocolors';
import { plainLine } from '../../../shared/basics/plainLine';
import { systemFigures } from '../../../shared/predict/adviceFigures';
import {
  stepHeading,
  spuriousWhileChanging,
  type JudgedSetting,
  type SystemAdvice,
} from '../../../shared/predict/systemAdvice';
import { assumptionLines, figureRow, leaderLines } from './printedAdvice';

/** The verdict, then the configuration to paste, then the evidence. */
export function systemAdviceAsText(advice: SystemAdvice): string {
  const { request, description, verdict, headline, why, warnings, present, advised, change } = advice;
  const color = verdict === 'keep' ? colors.green : advised.point.feasible ? colors.yellow : colors.red;
  const lines = [
    '',
    colors.bold(`${description.name}: ${color(`${headline}.`)}`),
    ...why.map((sentence) => `  ${sentence}`),
    ...warnings.map((sentence) => `  ${colors.yellow('Note:')} ${sentence}`),
    ...settingLines(request.present === undefined ? 'Defaults' : 'Current', present, advice),
    ...advice.origin.map((sentence) => `  ${colors.dim(plainLine(sentence))}`),
    ...(change.length === 0
      ? []
      : [...settingLines('Recommended', advised, advice), ...rolloutLines(advice)]),
    ...leaderLines(advice.leaders),
    ...assumptionLines(advice.assumptions),
    ...hintLines(advice),
    '',
    colors.bold(`About ${description.name}`),
    ...[description.validation, ...description.notes].map((note) => `  ${colors.dim(note)}`),
  ];
  return `${lines.join('\n')}\n`;
}

function settingLines(title: string, judged: JudgedSetting, advice: SystemAdvice): string[] {
  return [
    '',
    `${colors.bold(title)}  ${judged.setting.inShort}`,
    ...systemFigures(advice, judged).map(figureRow),
  ];
}

function rolloutLines({ description: { place, rollout }, change }: SystemAdvice): string[] {
  return [
    '',
    `${colors.bold('Rollout')}  ${colors.dim(`for ${place}`)}`,
    ...change.flatMap(({ setting }, i) => [
      ...(change.length === 1 ? [] : [`  ${stepHeading(i, change.length)}:`]),
      ...setting.text.split('\n').map((line) => `    ${colors.cyan(line)}`),
    ]),
    `  ${rollout}`,
    `  Spurious elections during the rollout: ${spuriousWhileChanging(change)}.`,
  ];
}

function hintLines({ request: { present, evidence } }: SystemAdvice): string[] {
  const missing = [
    ...(present === undefined ? ['--present FILE'] : []),
    ...(evidence?.observed === undefined ? ['--elections-per-day N'] : []),
    ...(evidence?.sources.persist === 'assumed' ? ['--persist empirical:FILE'] : []),
  ];
  return missing.length === 0 ? [] : [`  To replace assumptions, add ${missing.join(', ')}.`];
}
