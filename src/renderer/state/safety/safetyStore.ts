import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import { textOfFile } from '../../../shared/basics/decodeText';
import { messageOf } from '../../../shared/basics/errors';
import type { SafetyCounts, SafetyReport } from '../../../shared/safety/safetyReport';
import { asTrace } from '../../../shared/safety/traceFormat';
import { checkTraceSize, type TraceView } from '../../../shared/safety/traceView';
import { PROPERTIES, type Violation } from '../../../shared/safety/violation';
import { useSaving } from '../export/saving';
import { useLabStore } from '../cluster/labStore';
import { useMomentStore } from '../cluster/momentStore';

/** Store for safety checks: the continuous check of the live cluster, and checks of trace files that the user opens. */
export const useSafetyStore = defineStore('safety', () => {
  const lab = useLabStore();
  const moment = useMomentStore();
  const { saveText } = useSaving();
  const counts = shallowRef<SafetyCounts | null>(null);
  const open = ref(false);
  const ofCluster = shallowRef<SafetyReport | null>(null);
  const trace = shallowRef<TraceView | null>(null);
  const isReading = ref(false);
  const problem = ref<string | null>(null);

  const report = computed(() => trace.value?.report ?? ofCluster.value);

  lab.onFrame(({ safety, nowMs }) => {
    const before = counts.value?.listed ?? 0;
    // Update with the other throttled figures, as each change forces a layout, but show violations immediately.
    if (lab.view.figuresAtMs === nowMs || safety?.violations !== counts.value?.violations)
      counts.value = safety;
    if ((safety?.listed ?? 0) > before) void stopAtNewest(before);
  });

  async function renew(): Promise<void> {
    ofCluster.value = await lab
      .lab()
      .safetyReport()
      .catch(() => null);
  }

  /** Pauses the view at the first new violation, unless the user has already paused it. */
  async function stopAtNewest(known: number): Promise<void> {
    await renew();
    const violation = ofCluster.value?.violations[known];
    if (violation !== undefined && !lab.viewPaused) showMoment(violation);
  }

  /** Returns the lab time of a violation's last event, or null if none of its events has a time. */
  function momentOf({ events }: Violation): number | null {
    const times = events.flatMap(({ atMs }) => (atMs === undefined ? [] : [atMs]));
    return times.length === 0 ? null : Math.max(...times);
  }

  function showMoment(violation: Violation): void {
    const atMs = momentOf(violation);
    if (atMs === null) return;
    open.value = false;
    moment.pauseAt(atMs, `${PROPERTIES[violation.property].name} is violated: ${violation.text}.`);
  }

  async function checkFiles(files: readonly File[]): Promise<void> {
    problem.value = null;
    isReading.value = true;
    try {
      checkTraceSize(files);
      const texts = files.map(async (file) => {
        return { fileName: file.name, text: await textOfFile(file, 'windowTrace', file.name) };
      });
      trace.value = await lab.lab().checkTrace(await Promise.all(texts));
    } catch (error) {
      trace.value = null;
      problem.value = messageOf(error);
    }
    isReading.value = false;
  }

  function closeTrace(): void {
    trace.value = null;
    problem.value = null;
  }

  function save({ property, events }: Violation): void {
    saveText(`${property}.jsonl`, asTrace(events));
  }

  return {
    counts,
    open,
    report,
    trace,
    isReading,
    problem,
    renew,
    momentOf,
    showMoment,
    checkFiles,
    closeTrace,
    save,
  };
});
