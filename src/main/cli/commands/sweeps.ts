import { listSweeps } from '../../../lab/sweep/library';
import { sweepsFolderFor } from '../../../lab/sweep/sweepFiles';
import { sweepIndex } from '../../../shared/sweep/sweepList';
import { cleanUpAfterKilledLabs } from '../../../service/folders';
import { command, several } from '../../../terminal/commandLine/command';
import { json, runs, runsFolderOf } from '../../../terminal/flags/output';
import { pointToDesktopResults } from '../printed/desktopResults';
import { sweepLine } from '../printed/library';
import { note, print } from '../../../terminal/io/output';
import { sweepForJson } from '../printed/storedJson';

export const sweeps = command({
  takes: several('words'),
  flags: { runs: { ...runs, about: 'Runs folder; sweeps are stored next to it' }, json },
  examples: ['sweeps latency simulation'],
  async run(flags, words) {
    await cleanUpAfterKilledLabs(runsFolderOf(flags));
    const folder = sweepsFolderFor(runsFolderOf(flags));
    const found = sweepIndex(await listSweeps(folder)).find(words.join(' '));
    if (flags.json) print(JSON.stringify(found.map(sweepForJson), null, 2));
    else if (found.length === 0) {
      note(`No sweeps in ${folder}${words.length === 0 ? '' : ' match these words'}.`);
      await pointToDesktopResults('sweeps', runsFolderOf(flags), hasSweeps);
    } else print(found.map(sweepLine).join('\n'));
    return 0;
  },
});

async function hasSweeps(runsFolder: string): Promise<boolean> {
  return (await listSweeps(sweepsFolderFor(runsFolder))).length > 0;
}
