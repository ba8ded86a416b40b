import { count, inSeries, plural } from '../basics/format';
import type { WatchSummary } from '../contract/watching';
import type { Diagnosis, Remedy } from '../diagnosis/diagnosis';
import type { Election, QuotedLine } from '../diagnosis/findings';
import {
  actionTitle,
  candidatesInWords,
  causeInWords,
  complaintInWords,
  coverageInWords,
  failedTermsInWords,
  fileUseInWords,
  leaderlessInWords,
  ratingInWords,
  SOURCE_LABELS,
  systemInWords,
  timeInWords,
} from '../diagnosis/words';
import { optionsInWords } from '../systems/system';
import { rolloutSection } from './systemAdviceBlocks';
import { blocksOf, code, facts, list, quote, section, text, type Block } from './blocks';

export function quotedLines(lines: readonly QuotedLine[]): Block | null {
  return quote(lines.map(({ file, line, text: logged }) => ({ text: logged, detail: `${file}:${line}` })));
}

/** Lists the most important logged warnings and errors, each with an example line. Only the first may add a remedy. */
export function complaintBlocks({ complaints, remedy }: Diagnosis): Block[] {
  return complaints.flatMap((complaint, place) => {
    const { cause, role, example } = complaint;
    // Skip the remedy for refused connections: the main advice states whether that member is still down.
    const step = place === 0 && role === 'lasts' && cause?.id !== 'refused' ? (cause?.remedy ?? '') : '';
    return blocksOf(
      text([complaintInWords(complaint), remedy.headline.includes(step) ? null : step]),
      quotedLines([example]),
    );
  });
}

/** Describes a leader loss that no election resolved or, if there is none, the unreachable members. */
export function unresolvedBlocks({ unresolved, unreachable, remedy }: Diagnosis): Block[] {
  if (unresolved === null) {
    return unreachable.flatMap(({ member, evidence }) =>
      blocksOf(text(`The logs end while ${member} cannot be reached.`), quotedLines(evidence)),
    );
  }
  const { explanation, candidates, evidence, account, wouldDecide } = unresolved;
  const causes = account?.statedCause
    ? `Stated cause: ${account.what}.`
    : `${candidates.length > 1 ? 'Possible causes' : 'Cause'}: ${candidatesInWords(unresolved)}.`;
  return blocksOf(
    text(`${explanation} ${causes}`, 'warn'),
    text(remedy.headline.includes(wouldDecide) ? null : wouldDecide),
    quotedLines(evidence),
  );
}

/** Builds the paragraphs that explain an election's cause, without the supporting log lines. */
export function explanationBlocks(election: Election): Block[] {
  const { explanation, candidates, wouldDecide, account } = election;
  if (account?.statedCause) return text(explanation);
  return text([
    explanation,
    candidates.length === 0 ? null : `Possible causes: ${candidatesInWords(election)}.`,
    wouldDecide && `To narrow it down: ${wouldDecide}`,
  ]);
}

export function electionSection(election: Election, hasEvidence: boolean): Block | null {
  const { term, leader, atMs, evidence } = election;
  const leaderless = leaderlessInWords(election);
  const title = [
    atMs === null ? null : timeInWords(atMs),
    `${term === null ? '' : `term ${term}: `}${leader} won`,
    causeInWords(election),
    leaderless === null ? null : `no leader for ${leaderless}`,
    failedTermsInWords(election),
  ];
  return section(
    title.filter((part) => part !== null).join(' · '),
    explanationBlocks(election),
    hasEvidence && quotedLines(evidence),
  );
}

export function remedyBlocks({ headline, current, change, actions }: Remedy): Block[] {
  return blocksOf(
    current &&
      change &&
      facts([
        [`Current (${SOURCE_LABELS[current.source]})`, current.setting.inShort],
        ['', { text: ratingInWords(current), tone: 'soft' }],
        [
          change.isFallback ? 'If stalls recur' : 'Advised',
          { text: optionsInWords(change.setting, current.setting), tone: 'strong' },
        ],
        ['', { text: ratingInWords(change), tone: 'soft' }],
      ]),
    change && rolloutSection(change.place, change.steps, [change.rollout]),
    actions
      .filter((action) => !headline.includes(action.text))
      .map((action) => section(actionTitle(action), text(action.text))),
  );
}

/** Builds paragraphs on the system, time period, settings and parse coverage of the diagnosed logs. */
export function inputBlocks(diagnosis: Diagnosis): Block[] {
  const { members, span, remedy } = diagnosis;
  const { current, change } = remedy;
  const names = members.map(({ name, hasLog, isRemoved }) =>
    isRemoved === true ? `${name} (removed)` : hasLog ? name : `${name} (no log)`,
  );
  return text([
    `${systemInWords(diagnosis)}${names.length === 0 ? '' : `: ${inSeries(names)}`}`,
    span && `From ${timeInWords(span.fromMs)} to ${timeInWords(span.toMs)}`,
    current === null || change !== null
      ? null
      : `Settings (${SOURCE_LABELS[current.source]}): ${current.setting.inShort}`,
    coverageInWords(diagnosis),
  ]);
}

/** Describes how each input file was read. Logs come first, and other files that were not used come last. */
export function fileUses({ files, remedy }: Diagnosis): {
  readonly name: string;
  readonly words: string;
  readonly share: number | null;
  readonly isUnused: boolean;
}[] {
  const others = remedy.otherFiles.toSorted((a, b) => Number(a.usedAs === null) - Number(b.usedAs === null));
  return [
    ...files.map(({ name, lines, understood }) => ({
      name,
      words: `${count(understood)} of ${plural(lines, 'line')} read`,
      share: understood / lines,
      isUnused: understood === 0,
    })),
    ...others.map((use) => ({
      name: use.name,
      words: fileUseInWords(use),
      share: null,
      isUnused: use.usedAs === null,
    })),
  ];
}

/** Builds the summary of a `watch` session, with the `advise` command line that uses its measurements. */
export function watchedBlocks({ rows, advise }: WatchSummary): Block[] {
  return blocksOf(
    facts(rows),
    text('To check your timeouts against this:'),
    code(advise.command),
    list(advise.notes),
  );
}
