import { defineStore } from 'pinia';
import { computed, reactive, ref, shallowRef } from 'vue';
import type { LogIndex, NodeId } from '../../../shared/basics/ids';
import { messageOf } from '../../../shared/basics/errors';
import {
  clientCommandSchema,
  type ClientCommand,
  type CommandOutcome,
} from '../../../shared/cluster/clientCommand';
import type { EntryView } from '../../../shared/cluster/logView';
import { useLabStore } from '../cluster/labStore';
import { isOperation } from '../../../shared/cluster/commandWords';
import { useLogsStore } from './logsStore';
import { hasClients } from '../../../shared/cluster/load';

export type OperationType = ClientCommand['operation']['type'];

/** Number of sent commands that are kept, with their outcomes. */
const REMEMBERED = 50;

interface Draft {
  type: OperationType;
  key: string;
  value: string;
  through: NodeId | null;
}

export interface SentCommand {
  /** Sequence number of the command in this window, from 1. */
  readonly number: number;
  /** Window-local serial number of the cluster to which the command was sent. */
  readonly cluster: number;
  readonly command: ClientCommand;
  readonly nodes: number;
  /** Last index of the longest log when the command was sent. The command's entry is assumed to come after it. */
  readonly after: LogIndex;
  /** The command's outcome; null while pending, or an error message if the call to the lab failed. */
  readonly outcome: CommandOutcome | string | null;
}

export const useClientStore = defineStore('client', () => {
  const lab = useLabStore();
  const logs = useLogsStore();
  const draft: Draft = reactive({ type: 'set', key: 'x', value: '1', through: null });
  /** Recently sent commands, newest first, including those sent to earlier clusters. */
  const all = shallowRef<readonly SentCommand[]>([]);
  const cluster = ref(0);
  lab.onFrame((frame) => {
    if (frame.cluster !== null) return;
    if (all.value[0]?.cluster === cluster.value) cluster.value += 1;
    draft.through = null;
  });
  /** Commands sent to the current cluster, newest first. */
  const sent = computed(() => all.value.filter((one) => one.cluster === cluster.value));
  /** Index of the earlier command recalled into the form (0 is the newest), or null if none is recalled. */
  const recalled = shallowRef<number | null>(null);

  const command = computed((): ClientCommand => {
    const { type, key, value, through } = draft;
    return { operation: type === 'set' ? { type, key, value } : { type, key }, through };
  });
  /** Reason why the command in the form cannot be sent, or null if it can. */
  const problem = computed(() => {
    if (lab.connection.kind !== 'connected') return 'The lab is not connected.';
    if (lab.running === null) return lab.whyNoCluster;
    if (draft.key === '') return 'A command needs a key.';
    if (clientCommandSchema.safeParse(command.value).success) return null;
    return 'Keys are limited to 200 characters, and values to 2,000.';
  });

  async function send(): Promise<void> {
    if (problem.value !== null) return;
    const asked: SentCommand = {
      number: (all.value[0]?.number ?? 0) + 1,
      cluster: cluster.value,
      command: command.value,
      nodes: lab.running?.nodes.length ?? 0,
      after:
        lab.running === null ? 0 : Math.max(...lab.running.nodes.map(({ lastLogIndex }) => lastLogIndex)),
      outcome: null,
    };
    recalled.value = null;
    all.value = [asked, ...all.value].slice(0, REMEMBERED);
    const outcome = await lab.lab().command(asked.command).catch(messageOf);
    all.value = all.value.map((one) => (one.number === asked.number ? { ...one, outcome } : one));
    if (typeof outcome === 'string' || outcome.status !== 'committed' || logs.opened) return;
    if (asked.command.operation.type === 'get') return;
    // Under client load the view keeps scrolling, so pin it to the new entry even if that is visible now.
    const passes = logs.following && lab.running !== null && hasClients(lab.running.settings);
    if (passes || !logs.inView(outcome.index)) logs.goTo(outcome.index);
  }

  /** Fills the form with the next older (1) or newer (−1) command from the history. */
  function recall(direction: 1 | -1): void {
    const at = (recalled.value ?? -1) + direction;
    const earlier = all.value[at];
    if (earlier === undefined) return;
    recalled.value = at;
    const { operation, through } = earlier.command;
    const asked = lab.running?.nodes.find(({ id }) => id === through);
    Object.assign(draft, { value: '', ...operation, through: asked?.id ?? null });
  }

  /** Whether a log entry holds a command sent from this window. Without a known outcome, it is matched by content. */
  function isMine(index: LogIndex, { term, command }: EntryView): boolean {
    return sent.value.some(({ outcome, after, command: { operation } }) => {
      // Reads are not appended to the log.
      if (operation.type === 'get') return false;
      if (outcome !== null && typeof outcome !== 'string') {
        if (outcome.status === 'committed') return outcome.index === index && outcome.term === term;
        if (outcome.status === 'refused') return false;
      }
      return index > after && isOperation(command, operation);
    });
  }

  return { draft, sent, problem, send, recall, isMine };
});
