import { access } from 'node:fs/promises';
import { plural } from '../../../shared/basics/format';
import { fewAtOnce } from '../../../lab/runs/fewAtOnce';
import { importFile } from '../../../lab/runs/importRun';
import { runInfo } from '../../../lab/runs/library';
import { unreadable } from '../../../lab/basics/inputFile';
import { writableFolder } from '../../../service/folders';
import { VERSION } from '../../../service/version';
import { command, one } from '../../../terminal/commandLine/command';
import { json, runs, runsFolderOf } from '../../../terminal/flags/output';
import { runLine } from '../printed/library';
import { EXIT_INTERRUPTED, onInterrupt } from '../../../terminal/io/interrupt';
import { note, print } from '../../../terminal/io/output';
import { listedRunForJson } from '../printed/storedJson';

export const importTrials = command({
  takes: one('file'),
  flags: { runs, json },
  examples: ['import trials.csv'],
  async run(flags, path) {
    await access(path).catch((error: unknown) => {
      throw unreadable(path, error);
    });
    const folder = await writableFolder(runsFolderOf(flags));
    const stop = new AbortController();
    const takeOff = onInterrupt(() => {
      stop.abort();
    });
    try {
      const runIds = await importFile(folder, path, { version: VERSION }, stop.signal);
      const infos = await fewAtOnce(runIds, (runId) => runInfo(folder, runId));
      if (runIds.length > 1) note(`Imported ${plural(runIds.length, 'run')}.`);
      print(
        flags.json
          ? JSON.stringify({ ...infos.map(listedRunForJson)[0], runIds }, null, 2)
          : infos.map(runLine).join('\n'),
      );
      return 0;
    } catch (error) {
      if (!stop.signal.aborted) throw error;
      note('Stopped: nothing was imported.');
      return EXIT_INTERRUPTED;
    } finally {
      takeOff();
    }
  },
});
