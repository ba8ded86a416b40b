import type { ToolService } from '../../service/toolService';
import { VERSION } from '../../service/version';
import { FIGURE_16_LINES } from '../../shared/reference/figure16';
import type { ToolContext } from '../tool';
import { Figure16Job, type MeasureFigure16 } from './figure16Job';
import { REFERENCES } from './referenceCalls';
import { reproduceFigure16 } from './runFigure16';

export function startService(context: ToolContext): ToolService {
  const job = new Figure16Job(context.jobs, onRealNodes(context), (text) => {
    context.windows.note(text, 'warning');
  });
  return { calls: { ...REFERENCES, ...job.calls } };
}

function onRealNodes({ spawner, runsFolder }: ToolContext): MeasureFigure16 {
  return async ({ lines, trials, seed }, hooks) => {
    await reproduceFigure16({
      ...hooks,
      lines: lines.flatMap((line) => FIGURE_16_LINES[line] ?? []),
      engine: 'processes',
      spawner,
      trials,
      seed,
      folder: runsFolder,
      version: VERSION,
    });
  };
}
