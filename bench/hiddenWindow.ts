import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLab } from '../src/main/openLab';
import { encodeMessage } from '../src/shared/contract/bridge';
import { atMost, told, type Figure } from './figure';
import { delay, SPAWNER } from './lab';
import { processorTimeMs } from './processorTime';

const SETTLE_MS = 7000;
const MEASURE_MS = 15_000;

/** The CPU time of the lab and the nodes of its first cluster, with a visible and with a hidden window. */
export async function hiddenWindow(): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  const runsFolder = join(folder, 'runs');
  const lab = await openLab({ host: 'browser', spawner: SPAWNER, scenariosFolder: 'scenarios', runsFolder });
  let pids: number[] = [];
  const { api } = lab.connect({
    frame: (frame) => {
      encodeMessage(frame);
      pids = [process.pid, ...(frame.cluster?.nodes.flatMap(({ pid }) => pid ?? []) ?? [])];
      return Promise.resolve();
    },
  });
  const percentOfCore = async (isVisible: boolean): Promise<number | null> => {
    await api.setVisible(isVisible);
    await delay(SETTLE_MS);
    const before = await processorTimeMs(pids);
    await delay(MEASURE_MS);
    const after = await processorTimeMs(pids);
    return before === null || after === null ? null : (100 * (after - before)) / MEASURE_MS;
  };
  try {
    const [visible, hidden] = [await percentOfCore(true), await percentOfCore(false)];
    if (visible === null || hidden === null) return [told('hidden window: CPU', 'measured on Linux only')];
    return [
      told(
        'lab and 5 nodes: CPU with a visible, a hidden window',
        `${visible.toFixed(1)}%, ${hidden.toFixed(1)}% of a core`,
      ),
      atMost('lab and 5 nodes: CPU hidden ÷ visible', hidden / visible, 0.33, '×'),
    ];
  } finally {
    await lab.close();
    await rm(folder, { recursive: true });
  }
}
