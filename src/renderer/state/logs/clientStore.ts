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

/** Commands that are remembered with what became of them. */
const REMEMBERED = 50;

/** What is typed and chosen. */
interface Draft {
  type: OperationType;
  key: string;
  value: string;
  through: NodeId | null;
}

export interface SentCommand {
  /** Counts up. */
  readonly number: number;
  /** Which of the clusters that this window has seen. */
  readonly cluster: number;
  readonly command: ClientCommand;
  /** Of the cluster, when it was sent. */
  readonly nodes: number;
  /** The end of the longest log when it was sent: its entry comes later. */
  readonly after: LogIndex;
  /** Null while it is awaited; a sentence where the lab did not answer. */
  readonly outcome: CommandOutcome | string | null;
}

/** A client of the cluster: what it is to ask, what it asked, and what became of that. */
export const useClientStore = defineStore('client', () => {
  const lab = useLabStore();
  const logs = useLogsStore();
  const draft: Draft = reactive({ type: 'set', key: 'x', value: '1', through: null });
  /** The newest first, also to clusters that are gone. */
  const all = shallowRef<readonly SentCommand[]>([]);
  const cluster = ref(0);
  lab.onFrame((frame) => {
    if (frame.cluster !== null) return;
    if (all.value[0]?.cluster === cluster.value) cluster.value += 1;
    draft.through = null;
  });
  /** Those to the cluster that runs, the newest first. */
  const sent = computed(() => all.value.filter((one) => one.cluster === cluster.value));
  /** Which of them the fields show, 0 the newest; null: what was typed. */
  const recalled = shallowRef<number | null>(null);

  const command = computed((): ClientCommand => {
    const { type, key, value, through } = draft;
    return { operation: type === 'set' ? { type, key, value } : { type, key }, through };
  });
  /** Why it cannot be sent; null: it can. */
  const problem = computed(() => {
    if (lab.connection.kind !== 'connected') return 'The lab is not connected.';
    if (lab.running === null) return 'No cluster is running.';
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
    // Under a steady load the newest entries are soon others.
    const passes = logs.following && lab.running !== null && hasClients(lab.running.settings);
    if (passes || !logs.inView(outcome.index)) logs.goTo(outcome.index);
  }

  /** Fills the fields with an earlier command (1) or a later one (−1). */
  function recall(direction: 1 | -1): void {
    const at = (recalled.value ?? -1) + direction;
    const earlier = all.value[at];
    if (earlier === undefined) return;
    recalled.value = at;
    const { operation, through } = earlier.command;
    const asked = lab.running?.nodes.find(({ id }) => id === through);
    Object.assign(draft, { value: '', ...operation, through: asked?.id ?? null });
  }

  /** Whether an entry came from here. While it is not committed, only its content tells. */
  function isMine(index: LogIndex, { term, command }: EntryView): boolean {
    return sent.value.some(({ outcome, after, command: { operation } }) => {
      // Reads have no entry.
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
