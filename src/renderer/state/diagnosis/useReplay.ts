import { computed, ref } from 'vue';
import type { Diagnosis, ReplayEngine } from '../../../shared/diagnosis/diagnosis';
import { replayFile } from '../../../shared/diagnosis/replayFile';
import { useLabStore } from '../cluster/labStore';
import { useSweepStore } from '../experiments/sweepStore';
import { useSaving } from '../export/saving';
import { useViewStore } from '../view/viewStore';

const FILE_NAME = 'replay.yaml';

/** The sweep that replays a diagnosis' stalls with the current and the advised settings. */
export function useReplay(diagnosis: () => Diagnosis) {
  const lab = useLabStore();
  const sweeps = useSweepStore();
  const view = useViewStore();
  const { saveFile } = useSaving();
  const engine = ref<ReplayEngine>('simulation');

  function save(): void {
    saveFile(FILE_NAME, new Blob([replayFile(diagnosis(), engine.value)], { type: 'application/yaml' }), null);
  }

  async function run(): Promise<void> {
    await lab.attempt(async () => {
      // Reading YAML takes a library that the screen does not need otherwise.
      const { parseSweep } = await import('../../../shared/sweep/experimentFile');
      const sweep = parseSweep(replayFile(diagnosis(), engine.value), FILE_NAME);
      if (await sweeps.start(sweep)) view.screen = 'experiments';
    });
  }

  return { engine, blocked: computed(() => sweeps.blocked), save, run };
}
