import { hasRuns, listRuns } from '../../../lab/runs/library';
import { searchRuns } from '../../../shared/results/runs/search';
import { cleanUpAfterKilledLabs } from '../../../service/folders';
import { command, several } from '../../../terminal/commandLine/command';
import { json, runs as runsFlag, runsFolderOf } from '../../../terminal/flags/output';
import { pointToDesktopResults } from '../printed/desktopResults';
import { runLine } from '../printed/library';
import { note, print } from '../../../terminal/io/output';
import { listedRunForJson } from '../printed/storedJson';

export const runs = command({
  takes: several('words'),
  flags: { runs: runsFlag, json },
  examples: ['runs 150-300 simulation'],
  async run(flags, words) {
    const folder = runsFolderOf(flags);
    await cleanUpAfterKilledLabs(folder);
    const found = searchRuns(await listRuns(folder), words.join(' '));
    if (flags.json) print(JSON.stringify(found.map(listedRunForJson), null, 2));
    else if (found.length === 0) {
      note(`No runs in ${folder}${words.length === 0 ? '' : ' match these words'}.`);
      await pointToDesktopResults('runs', folder, hasRuns);
    } else print(found.map(runLine).join('\n'));
    return 0;
  },
});
