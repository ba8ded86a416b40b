import { readTextFile } from '../../../lab/basics/inputFile';
import { parseExperiment, statesWriteTime } from '../../../shared/sweep/experimentFile';
import { command, one } from '../../../terminal/commandLine/command';
import { filesBeside } from '../../../terminal/flags/delay';
import { note } from '../../../terminal/io/output';
import { defaultTrialsFor, measureAndPrint, RESULT_FLAGS } from './measure';

export const run = command({
  takes: one('file'),
  flags: RESULT_FLAGS,
  examples: ['run experiment.yaml --out results'],
  run: async (flags, path, context) => {
    const text = readTextFile(path, 'experiment');
    const experiment = parseExperiment(text, path, note, defaultTrialsFor(flags.target), filesBeside(path));
    return measureAndPrint(experiment, flags, context, statesWriteTime(text, path));
  },
});
