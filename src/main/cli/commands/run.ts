import { readTextFile } from '../../../lab/basics/inputFile';
import { parseExperiment, statesSetting } from '../../../shared/sweep/experimentFile';
import { withFileLoss } from '../../../shared/sweep/fileLoss';
import { command, one } from '../../../terminal/commandLine/command';
import { fileReader } from '../../../terminal/flags/delay';
import { notePingFiles } from '../../../terminal/flags/pingFiles';
import { withFileRates } from '../../../terminal/flags/fileRates';
import { defaultTrialsFor, measureAndPrint, RESULT_FLAGS } from './measure';

export const run = command({
  takes: one('file'),
  flags: RESULT_FLAGS,
  examples: ['run experiment.yaml --out results'],
  run: async (flags, path, context) => {
    const text = readTextFile(path, 'experiment');
    const { read, files } = fileReader(path);
    const parsed = parseExperiment(text, path, defaultTrialsFor(flags.target), read);
    const written = withFileRates(parsed, files);
    const experiment = statesSetting(text, path, 'loss') ? written : withFileLoss(written, files);
    notePingFiles(files, [experiment]);
    return measureAndPrint(experiment, flags, context);
  },
});
