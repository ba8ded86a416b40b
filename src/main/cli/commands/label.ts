import { basename, dirname } from 'node:path';
import { relabelRun } from '../../../lab/runs/library';
import { relabelSweep } from '../../../lab/sweep/library';
import { LabError } from '../../../shared/basics/errors';
import { labelChangeSchema, type LabelChange } from '../../../shared/results/labels';
import { command, one } from '../../../terminal/commandLine/command';
import { onOff, text, QUOTE_LISTS, type Values } from '../../../terminal/commandLine/flag';
import { checked } from '../../../terminal/flags/checked';
import { json } from '../../../terminal/flags/output';
import { runLine, sweepLine } from '../printed/library';
import { findKept } from '../../../terminal/io/kept';
import { note as printNote, print } from '../../../terminal/io/output';
import { runForJson, sweepForJson } from '../printed/storedJson';

const FLAGS = {
  name: text('<text>', 'Name of the run or sweep'),
  tags: text('<list>', 'Comma-separated tags; "" for none'),
  note: text('<text>', 'Free-text note'),
  pin: onOff('Pin it to the top of the list'),
  unpin: onOff('Undo --pin'),
  json,
};

export const label = command({
  takes: one('name'),
  flags: FLAGS,
  examples: ['label 2026-11-21T07-56-12Z-leader-crash --name Narrow --tags lan,quiet --pin'],
  async run(flags, named) {
    const change = changeOf(flags);
    const { kind, folder } = await findKept(named);
    const [parent, id] = [dirname(folder), basename(folder)];
    if (kind === 'run') {
      const info = await relabelRun(parent, { runId: id, ...change });
      print(flags.json ? JSON.stringify(runForJson(info), null, 2) : runLine(info));
    } else {
      const info = await relabelSweep(parent, { sweepId: id, ...change });
      print(flags.json ? JSON.stringify(sweepForJson(info), null, 2) : sweepLine(info));
    }
    return 0;
  },
});

/** @throws LabError `bad-argument` if the flags are invalid, conflict, or change nothing */
function changeOf({ name, tags, note, pin, unpin }: Values<typeof FLAGS>): LabelChange {
  if (pin && unpin) throw new LabError('bad-argument', '--pin and --unpin cannot be used together.');
  if (tags?.includes(' ') === true && !tags.includes(','))
    printNote(`--tags is read as one tag. ${QUOTE_LISTS}`);
  const change = checked(labelChangeSchema, {
    ...(name !== undefined && { name }),
    ...(tags !== undefined && { tags: tags.split(',').filter((tag) => tag.trim() !== '') }),
    ...(note !== undefined && { note }),
    ...(pin !== unpin && { pinned: pin }),
  });
  if (Object.keys(change).length === 0) {
    throw new LabError('bad-argument', 'Specify what to change: --name, --tags, --note, --pin or --unpin.');
  }
  return change;
}
