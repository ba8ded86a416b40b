import { defineStore } from 'pinia';
import { ref } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import type { QueueChoice } from '../../../shared/contract/calls';
import { useLabStore } from '../cluster/labStore';

export const useMachinesStore = defineStore('machines', () => {
  const lab = useLabStore();
  /** Address of the selected queue without its password, or null if sweeps run on this machine. */
  const queue = ref<string | null>(null);
  /** Error from the last attempt to select a queue; empty if it succeeded. */
  const problem = ref('');
  const connecting = ref(false);
  /** Path of the CA certificate file as typed, kept here so that it survives closing the form. */
  const caFile = ref('');

  async function read(): Promise<void> {
    await lab.attempt(async (api) => {
      queue.value = await api.sweepQueueAddress();
    });
  }

  /** Selects the queue for sweeps that start from now on, or this machine if `choice` is null. */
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
