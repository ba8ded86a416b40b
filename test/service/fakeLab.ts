import { EventEmitter } from 'node:events';
import type { Action } from '../../src/shared/cluster/action';
import type { Hello, LabApi, LabFrame, WindowApi } from '../../src/shared/contract/contract';
import type { RunData } from '../../src/shared/results/runs/run';
import { LabError } from '../../src/shared/basics/errors';
import { FileOffers } from '../../src/service/windows/fileOffers';
import type { FrameSource } from '../../src/service/windows/frames';
import type { Connection, HostedLab } from '../../src/service/windows/rpc';

/** A lab that keeps what it was asked and answers nothing of interest. */
export class FakeLab implements HostedLab, LabApi {
  readonly windows = new Set<WindowApi>();
  readonly acts: Action[] = [];
  readonly files = new FileOffers();
  /** Emits `gone` when a window has gone. */
  readonly events = new EventEmitter();

  connect(window: WindowApi): Connection {
    this.windows.add(window);
    return {
      api: this,
      close: () => {
        this.windows.delete(window);
        this.events.emit('gone');
      },
    };
  }

  async hello(): Promise<Hello> {
    return Promise.resolve({
      version: '0',
      host: 'browser',
      platform: 'linux',
      machine: 'a test machine',
      pauseUnavailable: null,
      runsFolder: '/runs',
    });
  }

  async act(action: Action): Promise<void> {
    this.acts.push(action);
    return Promise.resolve();
  }

  async playFailure(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async preferences(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async remember(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async programs(): Promise<[]> {
    return Promise.resolve([]);
  }

  async chooseProgram(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async savePreset(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async deletePreset(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async manualElections(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async exportSweepCell(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async command(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async entryHolders(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async listScenarios(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async openScenario(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  readonly takeOverScenario = () => this.replayScenario();
  readonly handBackScenario = () => this.replayScenario();

  async replayScenario(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async nextStep(): Promise<void> {
    return Promise.resolve();
  }

  async leaveScenario(): Promise<void> {
    return Promise.resolve();
  }

  async setVisible(): Promise<void> {
    return Promise.resolve();
  }

  async watchLogs(): Promise<void> {
    return Promise.resolve();
  }

  async startCluster(): Promise<void> {
    return Promise.reject(new LabError('busy', 'A measurement is running.'));
  }

  async stopCluster(): Promise<void> {
    return Promise.resolve();
  }

  async retune(): Promise<void> {
    return Promise.resolve();
  }

  async measure(): Promise<{ runId: string }> {
    return Promise.resolve({ runId: 'r' });
  }

  async compareRanges(): Promise<void> {
    return Promise.resolve();
  }

  async stability(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async stopMeasure(): Promise<void> {
    return Promise.resolve();
  }

  async predict(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async recommend(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async forecast(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async prefer(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async predictCurve(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async adviseTradeOff(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async configuredNodes(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async advise(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async stopAdvising(): Promise<void> {
    return Promise.resolve();
  }

  async listRuns(): Promise<[]> {
    return Promise.resolve([]);
  }

  async loadRun(runId: string): Promise<RunData> {
    return Promise.reject(new LabError('no-such-run', `There is no run ${runId}.`));
  }

  async loadPool(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async exportPool(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async readSoFar(): Promise<null> {
    return Promise.resolve(null);
  }

  async relabelRun(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async deleteRun(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async restoreRun(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async importRun(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async safetyReport(): Promise<null> {
    return Promise.resolve(null);
  }

  async checkTrace(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async startDiagnosis(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async sendChunk(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async closeDiagnosis(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async exportDiagnosis(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async startWatch(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async watchProgress(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async stopWatch(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async compareRuns(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  tracedTrials(): Promise<number[]> {
    return Promise.resolve([]);
  }

  splitVoteTrials(): Promise<number[]> {
    return Promise.resolve([]);
  }

  async traceTrial(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async reproduceFigure16(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async reproduceThesisWan(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async measureFigure16(): Promise<void> {
    return Promise.resolve();
  }

  async figure16Measurement(): Promise<null> {
    return Promise.resolve(null);
  }

  async stopMeasuringFigure16(): Promise<void> {
    return Promise.resolve();
  }

  async agreement(): Promise<null> {
    return Promise.resolve(null);
  }

  async exportComparison(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async exportRun(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async startSweep(): Promise<{ sweepId: string }> {
    return Promise.resolve({ sweepId: 's' });
  }

  async stopSweep(): Promise<void> {
    return Promise.resolve();
  }

  async resumeSweep(): Promise<void> {
    return Promise.resolve();
  }

  async queueSweepFirst(): Promise<void> {
    return Promise.resolve();
  }

  async unqueueSweep(): Promise<void> {
    return Promise.resolve();
  }

  async shareSweeps(): Promise<null> {
    return Promise.resolve(null);
  }

  async sweepQueueAddress(): Promise<null> {
    return Promise.resolve(null);
  }

  async listSweeps(): Promise<[]> {
    return Promise.resolve([]);
  }

  async loadSweep(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async countSweep(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async loadSweepCell(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async exportSweep(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async relabelSweep(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async deleteSweep(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }

  async restoreSweep(): Promise<never> {
    return Promise.reject(new Error('not here'));
  }
}

/** A lab in which nothing goes on. */
export const NOTHING: FrameSource = {
  nowMs: 0,
  wallMs: 0,
  cluster: null,
  safety: null,
  logReader: null,
  traceEvery: 1,
  scenario: null,
  measure: null,
  sweep: null,
  sweepQueue: [],
};

/** A frame with nothing in it. */
export function emptyFrame(sequence: number): LabFrame {
  return {
    sequence,
    nowMs: 0,
    wallMs: 0,
    cluster: null,
    safety: null,
    events: [],
    messages: [],
    facts: [],
    logs: null,
    traceEvery: 1,
    measure: null,
    sweep: null,
    sweepQueue: [],
    coalesced: 0,
  };
}
