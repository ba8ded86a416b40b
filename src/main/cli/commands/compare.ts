import { compareRuns } from '../../../lab/compare/compareRuns';
import { runInfo } from '../../../lab/runs/library';
import { lead, text } from '../../../shared/blocks/blocks';
import { comparedNumbers, differenceBlocks } from '../../../shared/blocks/comparisonBlocks';
import type { Comparison } from '../../../shared/results/runs/comparison';
import { assumptionsInWords } from '../../../shared/settings/assumptions';
import { command } from '../../../terminal/commandLine/command';
import { severalPaths } from '../../../terminal/commandLine/wildcards';
import { COMPARISON_FLAGS, comparisonOf, requireSeveral } from '../../../terminal/flags/comparison';
import { json, runs, runsFolderOf } from '../../../terminal/flags/output';
import { blocksAsText } from '../../../terminal/io/blockLines';
import { findKept, runsTogether } from '../../../terminal/io/kept';
import { print } from '../../../terminal/io/output';
import { sharedBesidesAssumptions } from '../../../shared/results/naming';
import { nameBesideLabel } from '../../../shared/results/runs/title';
import { runForJson } from '../printed/storedJson';

export const compare = command({
  takes: severalPaths('runs'),
  flags: { ...COMPARISON_FLAGS, runs, json },
  examples: ['compare 2026-11-21T07-56-12Z-narrow 2026-11-21T08-01-40Z-wide'],
  async run(flags, names) {
    requireSeveral(names);
    const found = await Promise.all(names.map((name) => findKept(name, runsFolderOf(flags))));
    const { runsFolder, runIds } = runsTogether(found);
    const comparison = await compareRuns(runsFolder, comparisonOf(runIds, flags));
    print(
      flags.json
        ? JSON.stringify({ ...comparison, runs: comparison.runs.map(runForJson) }, null, 2)
        : await comparisonAsText(comparison, runsFolder),
    );
    return 0;
  },
});

async function comparisonAsText(comparison: Comparison, runsFolder: string): Promise<string> {
  const infos = await Promise.all(comparison.runs.map(({ runId }) => runInfo(runsFolder, runId)));
  const [first = [], ...others] = infos.map(({ experiment, unknownSettings, damage }) =>
    damage?.settings === 'lost' ? [] : assumptionsInWords(experiment, unknownSettings),
  );
  // The table has a row for each setting that differs.
  const common = [
    ...sharedBesidesAssumptions(infos),
    ...first.filter((phrase) => others.every((other) => other.includes(phrase))),
  ];
  const names = comparison.runs.map((run) => {
    const { label, runId } = run;
    const given = nameBesideLabel(run);
    const name = given === null ? label : `${label}: ${given}`;
    return lead({ text: `${name}${runId === comparison.baseline ? ' (baseline)' : ''}`, detail: runId });
  });
  return blocksAsText([
    names,
    common.length > 0 && text(`All runs: ${common.join(' · ')}`, 'soft'),
    comparedNumbers(comparison),
    differenceBlocks(comparison),
  ]);
}
