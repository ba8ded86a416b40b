import { messageOf } from '../../shared/basics/errors';
import type { LabApi } from '../../shared/contract/calls';
import type {
  Figure16Measurement,
  Figure16Progress,
  MeasureFigure16Request,
  ReproducedLine,
} from '../../shared/reference/reference';
import type { JobQueue } from '../../service/jobs/jobQueue';

export interface Figure16Hooks {
  readonly signal: AbortSignal;
  readonly onProgress: (progress: Figure16Progress) => void;
  readonly onLine: (line: ReproducedLine) => void;
  /** Called with the reason when a line cannot be finished. */
  readonly onProblem: (problem: string) => void;
  /** Called for incidents during the measurement, such as a restarted trial or a node that died. */
  readonly onEvent: (event: { readonly text: string }) => void;
}

/** Measures the requested lines until the signal aborts; finished lines are kept. */
export type MeasureFigure16 = (request: MeasureFigure16Request, hooks: Figure16Hooks) => Promise<void>;

type Calls = Pick<LabApi, 'measureFigure16' | 'figure16Measurement' | 'stopMeasuringFigure16'>;

/** Runs the measurement of the Raft paper's Figure 16 on real nodes as a background job. */
export class Figure16Job {
  readonly calls: Calls;
  private progress: Figure16Measurement | null = null;

  constructor(
    jobs: JobQueue,
    private readonly measure: MeasureFigure16,
    private readonly warn: (text: string) => void,
  ) {
    this.calls = {
      measureFigure16: async (request) => {
        jobs.requireIdle('measure Figure 16');
        await jobs.start('figure16', () =>
          Promise.resolve({ needs: 'machine', run: (signal) => this.run(request, signal) } as const),
        );
      },
      figure16Measurement: () => Promise.resolve(this.progress),
      stopMeasuringFigure16: () => jobs.stop('figure16'),
    };
  }

  private async run(request: MeasureFigure16Request, signal: AbortSignal): Promise<void> {
    let now: Figure16Measurement = { state: 'running', request, progress: null, lines: [], problem: null };
    const change = (part: Partial<Figure16Measurement>): void => {
      now = { ...now, ...part };
      this.progress = now;
    };
    change({});
    try {
      await this.measure(request, {
        signal,
        onProgress: (progress) => {
          change({ progress });
        },
        onLine: (line) => {
          change({ lines: [...now.lines, line] });
        },
        onProblem: (problem) => {
          change({ problem });
        },
        onEvent: ({ text }) => {
          this.warn(text);
        },
      });
      change({ state: signal.aborted ? 'stopped' : 'done' });
    } catch (error) {
      change({ state: 'failed', problem: messageOf(error) });
    }
  }
}
