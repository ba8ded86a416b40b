import { onBeforeUnmount, onMounted, ref, type Ref } from 'vue';
import { isCovered } from '../actions/shortcuts';
import { useDiagnosisStore } from '../state/diagnosis/diagnosisStore';
import { droppedFiles } from '../state/diagnosis/logFiles';

/**
 * Sends files dropped on the window to Diagnose, unless another handler takes them or a dialog is open. Prevents the
 * browser's default of navigating to the file.
 * @returns whether files are being dragged over the window and a drop would send them to Diagnose
 */
export function useDroppedFiles(): Readonly<Ref<boolean>> {
  const diagnosis = useDiagnosisStore();
  const isOver = ref(false);

  function onDrag(event: DragEvent): void {
    const { dataTransfer, type } = event;
    isOver.value = false;
    if (event.defaultPrevented || !dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    if (isCovered()) dataTransfer.dropEffect = 'none';
    else if (type === 'drop') void diagnosis.add(droppedFiles(dataTransfer));
    else isOver.value = true;
  }

  function onLeave({ relatedTarget }: DragEvent): void {
    if (relatedTarget === null) isOver.value = false;
  }

  const listening = new AbortController();
  onMounted(() => {
    const { signal } = listening;
    window.addEventListener('dragover', onDrag, { signal });
    window.addEventListener('drop', onDrag, { signal });
    window.addEventListener('dragleave', onLeave, { signal });
  });
  onBeforeUnmount(() => {
    listening.abort();
  });
  return isOver;
}
