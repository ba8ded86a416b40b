import { listSweeps } from '../../../lab/sweep/library';
import { sweepsFolderFor } from '../../../lab/sweep/sweepFiles';
import { searchSweeps } from '../../../shared/sweep/sweepList';
import { cleanUpAfterKilledLabs } from '../../folders';
import { command, several } from '../commandLine/command';
import { json, runs, runsFolderOf } from '../flags/output';
import { sweepLine } from '../printed/library';
import { note, print } from '../terminal/output';

export const sweeps = command({
  takes: several('words'),
  flags: { runs: { ...runs, about: 'Folder of the runs that the sweeps are beside' }, json },
  examples: ['sweeps latency simulation'],
  async run(flags, words) {
    await cleanUpAfterKilledLabs(runsFolderOf(flags));
    const folder = sweepsFolderFor(runsFolderOf(flags));
    const found = searchSweeps(await listSweeps(folder), words.join(' '));
    if (flags.json) print(JSON.stringify(found, null, 2));
    else if (found.length === 0)
      note(`No sweep in ${folder}${words.length === 0 ? '' : ' has these words'}.`);
    else print(found.map(sweepLine).join('\n'));
    return 0;
  },
});
