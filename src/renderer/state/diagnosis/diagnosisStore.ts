import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { CHUNK_BYTES } from '../../../shared/contract/diagnosing';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { useLabStore } from '../cluster/labStore';
import { useToastStore } from '../view/toastStore';
import { useViewStore } from '../view/viewStore';
import { chunkReader, withFiles, type LogFile } from './logFiles';

export type DiagnosisSource = 'logs' | 'watch';

/** State of reading the log files. `earlier` is for the same files with other inputs, so a result never outlives its files. */
export type Reading =
  | { readonly state: 'empty' | 'cancelled' }
  | {
      readonly state: 'reading';
      readonly bytes: number;
      readonly totalBytes: number;
      readonly earlier: Diagnosis | null;
    }
  | { readonly state: 'failed'; readonly problem: string }
  | { readonly state: 'done'; readonly diagnosis: Diagnosis };

export const useDiagnosisStore = defineStore('diagnosis', () => {
  const lab = useLabStore();
  const toasts = useToastStore();
  const view = useViewStore();
  const source = ref<DiagnosisSource>('logs');
  const files = shallowRef<readonly LogFile[]>([]);
  const reading = shallowRef<Reading>({ state: 'empty' });
  /** The diagnosis on screen, which is `stale` while one for edited inputs is calculated. */
  const diagnosis = computed(() => {
    if (reading.value.state === 'reading') return reading.value.earlier;
    return reading.value.state === 'done' ? reading.value.diagnosis : null;
  });
  const busy = computed(() => reading.value.state === 'reading');
  /** The user's current configuration as text, which overrides the one found in the logs. */
  const present = ref('');
  const nodes = ref<number | null>(null);
  const request = computed(() => ({
    files: files.value.map(({ name }) => name),
    ...(present.value.trim() !== '' && { present: present.value }),
    ...(nodes.value !== null && { nodes: nodes.value }),
  }));
  watch([present, nodes], () => files.value.length > 0 && read(diagnosis.value));
  /** Sequence number of the latest read. A superseded read ends silently. */
  let latest = 0;
  let pastes = 0;

  async function read(earlier: Diagnosis | null = null): Promise<void> {
    const mine = ++latest;
    const all = files.value;
    const totalBytes = all.reduce((sum, { file }) => sum + file.size, 0);
    const readChunk = chunkReader();
    let bytes = 0;
    reading.value = { state: 'reading', bytes, totalBytes, earlier };
    try {
      let step = await lab.lab().startDiagnosis(request.value);
      while (mine === latest && step.type === 'read') {
        const wanted = all[step.file];
        if (wanted === undefined) throw new RangeError(`There is no file ${step.file}.`);
        const base64 = await readChunk(wanted, step.offset);
        if (mine !== latest) return;
        // Count earlier files in full, because the lab may skip the rest of a file that it cannot use.
        const before = all.slice(0, step.file).reduce((sum, { file }) => sum + file.size, 0);
        bytes = Math.max(bytes, before + Math.min(wanted.file.size, step.offset + CHUNK_BYTES));
        reading.value = { state: 'reading', bytes, totalBytes, earlier };
        step = await lab.lab().sendChunk({ id: step.id, base64 });
      }
      if (mine === latest && step.type === 'done') reading.value = { state: 'done', diagnosis: step.result };
    } catch (error) {
      if (mine === latest) end({ state: 'failed', problem: messageOf(error) });
    }
  }

  function end(how: Reading): void {
    latest++;
    reading.value = how;
    // Ignore failures: if the connection is lost, the lab has already discarded the diagnosis.
    lab
      .lab()
      .closeDiagnosis()
      .catch(() => undefined);
  }

  /** Adds log files, opens the Diagnose screen, and diagnoses all files again. */
  async function add(added: readonly LogFile[] | Promise<readonly LogFile[]>): Promise<void> {
    view.screen = 'diagnose';
    source.value = 'logs';
    try {
      const given = await added;
      if (given.length === 0) throw new Error('There are no files in this folder.');
      const all = withFiles(files.value, given);
      if (all.length === files.value.length)
        throw new Error(
          given.length === 1 ? 'This file has already been added.' : 'These files have already been added.',
        );
      files.value = all;
    } catch (error) {
      toasts.problem(messageOf(error));
      return;
    }
    await read();
  }

  async function paste(text: string): Promise<void> {
    const name = `pasted-${++pastes}`;
    await add([{ name, file: new File([text], name) }]);
  }

  async function remove(name: string): Promise<void> {
    files.value = files.value.filter((file) => file.name !== name);
    if (files.value.length === 0) clear();
    else await read();
  }

  /** The configuration and the node count belong to the logs, and have no fields without them. */
  function clear(): void {
    if (present.value.trim() !== '' || nodes.value !== null)
      toasts.done('What you entered about the cluster is removed with its logs.');
    [files.value, present.value, nodes.value] = [[], '', null];
    end({ state: 'empty' });
  }

  function cancel(): void {
    end({ state: 'cancelled' });
  }

  /** Resolves once no diagnosis is being calculated. */
  async function settled(): Promise<void> {
    if (busy.value) await new Promise((resolve) => watch(busy, resolve, { once: true }));
  }

  // Diagnose again after a reconnect: the lab discards a diagnosis on disconnect, and needs it for the report.
  lab.onConnected(() => reading.value.state === 'done' && read());

  return {
    source,
    files,
    present,
    nodes,
    request,
    reading,
    diagnosis,
    busy,
    stale: computed(() => reading.value.state !== 'done'),
    settled,
    add,
    paste,
    remove,
    clear,
    cancel,
    read,
  };
});
