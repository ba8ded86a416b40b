import { predictedPerDay } from '../basics/format';
import { siteLossWarning } from '../delays/siteLoss';
import { spuriousWithSource, systemFigures } from '../predict/adviceFigures';
import type { JudgedSetting, SystemAdvice } from '../predict/systemAdvice';
import { blocksOf, code, facts, lead, section, text, type Block, type Section } from './blocks';
import { deafLeaderOfSystem } from './deafLeaderBlocks';
import { figureRow } from './figureRow';

/**
 * Builds the blocks for a system's verdict, the text to paste, and then the reasons and warnings. The loss of a
 * majority, and what the advice gives up, come before the verdict.
 *
 * @param subtitle the blocks that follow the headline
 */
export function verdictBlocks(advice: SystemAdvice, subtitle: readonly Block[] = []): Block[] {
  const { request, description, verdict, headline, why, guidance, givenUp, warnings, advised } = advice;
  const first = [siteLossWarning(request.environment), givenUp].filter((warning) => warning !== null);
  const tone = verdict === 'keep' ? 'good' : advised.point.feasible ? 'warn' : 'bad';
  const rollout = changeSection(advice);
  const reasons = blocksOf(
    text(why),
    text(guidance),
    text(deafLeaderOfSystem(advice.system, advised.setting.elections)),
    text(
      warnings.filter((warning) => !first.includes(warning)).map((warning) => `Note: ${warning}`),
      'warn',
    ),
  );
  return blocksOf(
    text(first, 'warn'),
    lead({ text: `${description.name}: ${headline}.`, tone }),
    subtitle,
    rollout === null ? reasons : [rollout, section('Reasons', reasons)],
  );
}

/** Builds a section for a system's current setting, and another for the advised setting if a change is advised. */
export function judgedSettings(
  advice: SystemAdvice,
): { readonly title: string; readonly judged: JudgedSetting; readonly block: Block | null }[] {
  const of = (name: string, judged: JudgedSetting, origin: readonly string[]) => ({
    title: name,
    judged,
    block: section(
      { text: name, detail: judged.setting.inShort },
      facts(systemFigures(advice, judged).map(figureRow)),
      text(origin, 'soft'),
    ),
  });
  return [
    of(advice.request.present === undefined ? 'Defaults' : 'Current', advice.present, advice.origin),
    ...(advice.change.length === 0 ? [] : [of('Recommended', advice.advised, [])]),
  ];
}

/** Builds the rollout section: the configuration for each step, followed by instructions. */
export function rolloutSection(
  place: string,
  steps: readonly string[],
  how: readonly string[],
): Block | null {
  // The label states when to apply a step, not on which server: some systems use one command for all servers.
  const labelOf = (i: number) =>
    `Step ${i + 1} of ${steps.length}${i === 0 ? '' : `, once step ${i} is in effect on every server`}`;
  return section(
    { text: 'Rollout', detail: `for ${place}` },
    steps.map((step, i) => code(step, steps.length === 1 ? '' : labelOf(i))),
    text(how.join(' '), 'soft'),
  );
}

function changeSection({ request, description: { place, rollout }, change }: SystemAdvice): Block | null {
  const [worst] = change.map(({ spurious }) => spurious).sort((a, b) => b.perDay - a.perDay);
  if (worst === undefined) return null;
  const observed = request.evidence?.observed;
  const rate = observed ? spuriousWithSource(worst, observed) : predictedPerDay(worst.perDay);
  const risk = `Spurious elections during the rollout: ${observed?.perDay === worst.perDay && worst.perDay > 0 ? 'up to the ' : ''}${rate}.`;
  return rolloutSection(
    place,
    change.map(({ setting }) => setting.text),
    [rollout, risk],
  );
}

export function systemSection(
  { description: { name, validation, notes } }: SystemAdvice,
  ...more: readonly (Block | null)[]
): Section | null {
  return section(`About ${name}`, text([validation, ...notes], 'soft'), more);
}
