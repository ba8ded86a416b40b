import { defineStore } from 'pinia';
import { ref } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import type { QueueChoice } from '../../../shared/contract/calls';
import { useLabStore } from '../cluster/labStore';

/** Where sweeps run: in this lab, or on the machines that work for a queue. */
export const useMachinesStore = defineStore('machines', () => {
  const lab = useLabStore();
  /** The queue that is in use, without its password; null: sweeps run here. */
  const queue = ref<string | null>(null);
  /** Why the last one that was asked for cannot be used; empty when it can. */
  const problem = ref('');
  const connecting = ref(false);
  /** As typed; it outlives the form. */
  const caFile = ref('');

  async function read(): Promise<void> {
    await lab.attempt(async (api) => {
      queue.value = await api.sweepQueueAddress();
    });
  }

  /** Sweeps that begin from now on run there. @param choice null: here */
  async function use(choice: QueueChoice | null): Promise<void> {
    if (connecting.value) return;
    connecting.value = true;
    try {
      queue.value = await lab.lab().shareSweeps(choice);
      problem.value = '';
    } catch (error) {
      problem.value = messageOf(error);
    } finally {
      connecting.value = false;
    }
  }

  return { queue, problem, connecting, caFile, read, use };
});
