import { cached } from '../../basics/cache';
import { SearchIndex, type Searchable } from '../../basics/search';
import { KIND_WORDS } from '../../experiment/experimentKinds';
import { ALL_SETTINGS, describeSettings } from '../../settings/describe';
import { labelTexts } from '../labels';
import { phrasesOf } from '../naming';
import { renamedPart } from '../resultId';
import { latencyCell, listNames, settingsKeyOf, timeoutsCell } from './listing';
import type { RunHead, RunInfo } from './run';
import { listedSettings } from './settingsLine';
import { titleOfRun } from './title';

/** This file says by what a run is found: every label that the window or `raft-lab runs` shows, and its settings. */

/** A run whose results may not have been read. */
type SearchedRun = RunHead & Partial<Pick<RunInfo, 'summary' | 'damage'>>;

/** @param runs all runs of a folder, newest first */
export function searchRuns(runs: readonly RunInfo[], query: string): RunInfo[] {
  if (query.trim() === '') return [...runs];
  const { labels } = listNames(runs);
  return SearchIndex.of(runs, (run) => textsOfRun(run, labels.get(run.runId))).find(query);
}

/** Whether a query may ask for a label that only a run's results give: "damaged", or a measured write time. */
export function asksForResults(query: string): boolean {
  return /\bdam|\bwrite\s*\d/i.test(query);
}

/** @param listed the run's label among the others, from `listNames` */
export function textsOfRun(run: SearchedRun, listed: readonly string[] = []): Searchable {
  const { runId, name, imported, experiment, summary, damage } = run;
  const settings = cached(textsBySettings, settingsKeyOf(run), () => settingsTexts(run));
  const own = labelTexts(run);
  const labels = [
    // A generated name consists of labels. As one more, it would match words in "no PreVote".
    ...own.labels.filter((label) => label !== name || name !== settings.title),
    runId,
    renamedPart(runId),
    KIND_WORDS[experiment.kind].title,
    ...(imported === null ? [] : ['imported']),
    ...(damage ? ['damaged'] : []),
  ];
  const notes = [...own.notes, imported?.fileName ?? ''];
  if (damage?.settings === 'lost') return { labels, notes };
  // Variants and "otherwise default" depend on the other runs, and a measured write time on the results.
  const others = [...listed, ...(summary?.machine ? listedSettings(run) : [])].filter(
    (phrase) => !isOff(phrase),
  );
  return {
    labels: [...labels, ...settings.labels, ...others, `seed ${experiment.seed}`],
    defaults: settings.defaults,
    notes,
  };
}

const isOff = (phrase: string): boolean => /^no | (off|unknown)$/.test(phrase);

interface SettingsTexts {
  /** The name that the run has unless the user gave it one. */
  readonly title: string;
  readonly labels: readonly string[];
  readonly defaults: readonly string[];
}

const textsBySettings = new WeakMap<object, SettingsTexts>();

/** Returns the texts that all runs of equal settings share, whatever their seed and name. */
function settingsTexts(run: RunHead): SettingsTexts {
  const { experiment, unknownSettings } = run;
  const described = describeSettings(experiment, 'full', unknownSettings);
  const unlisted = ALL_SETTINGS.filter(({ label }) => !described.some((one) => one.label === label));
  const stated = described.flatMap(({ label, value }) =>
    value === null ? [] : value === 'on' ? [label, `${label} on`] : `${label} ${value}`,
  );
  const all = [
    ...phrasesOf(run),
    ...listedSettings({ experiment, unknownSettings }),
    ...stated,
    timeoutsCell(run),
    latencyCell(run),
    experiment.engine,
  ].filter((text) => !/^seed /i.test(text));
  const unstated = new Set(unlisted.map(({ phrase }) => phrase(experiment)));
  const isDefault = (text: string): boolean => unstated.has(text) || isOff(text);
  return {
    title: titleOfRun(
      experiment.name === experiment.kind ? experiment : { ...experiment, name: experiment.kind },
    ),
    labels: all.filter((text) => !isDefault(text)),
    defaults: all.filter(isDefault),
  };
}
