import { access } from 'node:fs/promises';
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
      const runId = await importFile(folder, path, { version: VERSION }, stop.signal);
      const info = await runInfo(folder, runId);
      print(flags.json ? JSON.stringify(info, null, 2) : runLine(info));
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
