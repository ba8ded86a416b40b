<script setup lang="ts">
import { FolderOpen, TriangleAlert } from '@lucide/vue';
import { DialogContent } from 'reka-ui';
import { computed, onBeforeUnmount, ref, watch } from 'vue';
import { inSeries } from '../../../shared/basics/format';
import { MAX_NODES, nodeLetter, serverIds } from '../../../shared/basics/ids';
import { propertyTable } from '../../../shared/blocks/safetyBlocks';
import { undecidedInWords } from '../../../shared/safety/eventWords';
import { resultsOf } from '../../../shared/safety/safetyReport';
import { shownResults } from '../../../shared/safety/shownResults';
import type { TraceEvent } from '../../../shared/safety/traceView';
import { openActions } from '../../actions/openActions';
import { count, plural } from '../../basics/format';
import EventDiagram from './EventDiagram.vue';
import { nodesIn } from './eventLanes';
import BlockTable from '../blocks/BlockTable.vue';
import { useLabStore } from '../../state/cluster/labStore';
import { useSafetyStore } from '../../state/safety/safetyStore';
import ViolationCard from './ViolationCard.vue';
import DialogFrame from '../ui/DialogFrame.vue';
import DialogHeader from '../ui/DialogHeader.vue';

const safety = useSafetyStore();
const { openTrace } = openActions();
const lab = useLabStore();
const chosen = ref(0);
const dropping = ref(false);

const MAX_NAMED_FILES = 3;
const RENEW_MS = 1000;
let timer: ReturnType<typeof setInterval> | null = null;
function stopRenewing(): void {
  if (timer !== null) clearInterval(timer);
  timer = null;
}
watch(
  () => safety.open,
  (open) => {
    stopRenewing();
    if (!open) return;
    void safety.renew();
    timer = setInterval(() => void safety.renew(), RENEW_MS);
  },
);
onBeforeUnmount(stopRenewing);

const about = computed(() => {
  const { trace } = safety;
  if (safety.problem !== null) return 'The trace could not be checked.';
  if (trace === null) return 'The running cluster is checked using events reported by its nodes and clients.';
  const drawn =
    trace.drawn.length < trace.events ? `, of which the first ${count(trace.drawn.length)} are shown` : '';
  const files =
    trace.files.length > MAX_NAMED_FILES ? plural(trace.files.length, 'file') : inSeries(trace.files);
  return `${files}: ${plural(trace.events, 'event')}${drawn}.`;
});
const results = computed(() => {
  if (safety.trace !== null) return shownResults(safety.trace);
  return safety.report === null ? [] : resultsOf(safety.report);
});
const problem = computed(() => safety.problem ?? safety.trace?.error ?? null);
const warnings = computed(() => {
  const undecided = safety.report?.undecided ?? 0;
  return [...(undecided === 0 ? [] : [undecidedInWords(undecided)]), ...(safety.trace?.warnings ?? [])];
});
/** Letters of all possible nodes, because a violation may mention nodes that have since been removed. */
const LETTERS = serverIds(MAX_NODES).map(nodeLetter);
const nodes = computed(() => (safety.trace === null ? LETTERS : nodesIn(safety.trace.drawn)));

/** Identifies an event by file and line, because a violation may hold a trimmed copy of the event. */
const placeOf = ({ file, line }: TraceEvent): string => `${line ?? ''} ${file ?? ''}`;
const marked = computed(() => {
  const places = new Set(safety.trace?.report.violations.flatMap(({ events }) => events.map(placeOf)));
  return new Set(safety.trace?.drawn.filter((event) => places.has(placeOf(event))));
});

watch(
  () => safety.trace,
  (trace) => {
    const last = trace?.report.violations[0]?.events.at(-1);
    const at = last && trace?.drawn.findIndex((event) => placeOf(event) === placeOf(last));
    chosen.value = Math.max(0, at ?? 0);
  },
);

function dropped(event: DragEvent): void {
  dropping.value = false;
  const files = Array.from(event.dataTransfer?.files ?? []);
  if (files.length > 0 && !safety.isReading) void safety.checkFiles(files);
}
</script>

<template>
  <DialogFrame v-model:open="safety.open">
    <DialogContent
      class="floating centred-dialog checks flex-column"
      :class="{ dropping }"
      @dragover.prevent="dropping = true"
      @dragleave="dropping = false"
      @drop.prevent="dropped"
    >
      <DialogHeader title="Safety checks" :about="about">
        <button
          v-if="safety.trace !== null || safety.problem !== null"
          type="button"
          class="button"
          @click="safety.closeTrace"
        >
          The running cluster
        </button>
        <button type="button" class="button" :disabled="safety.isReading" @click="openTrace.run()">
          <FolderOpen :size="15" aria-hidden="true" />{{ safety.isReading ? 'Checking…' : 'Check a trace' }}
        </button>
      </DialogHeader>
      <p v-if="problem !== null" class="notice problem selectable" role="alert">{{ problem }}</p>
      <div class="parts flex-column">
        <p v-if="safety.report === null" class="soft">
          {{ lab.whyNoCluster }} Drop the files of a Raft trace or a Jepsen history here to check them.
        </p>
        <template v-else-if="safety.problem === null">
          <div v-if="warnings.length > 0" class="notice warnings selectable" role="status">
            <p v-for="warning in warnings" :key="warning">
              <TriangleAlert :size="14" aria-hidden="true" />{{ warning }}
            </p>
          </div>
          <BlockTable :table="propertyTable(results, true)" />
          <ViolationCard
            v-for="(violation, at) in safety.report.violations"
            :key="`${at} ${violation.property} ${violation.text}`"
            :violation="violation"
            :nodes="nodes"
            :is-live="safety.trace === null"
          />
          <section v-if="safety.trace !== null && safety.trace.drawn.length > 0" class="whole">
            <h3>Full trace</h3>
            <EventDiagram
              v-model:chosen="chosen"
              :events="safety.trace.drawn"
              :nodes="nodes"
              :marked="marked"
            />
          </section>
        </template>
      </div>
    </DialogContent>
  </DialogFrame>
</template>

<style scoped>
.checks {
  gap: 10px;
  width: min(980px, calc(100vw - 60px));
  padding: 14px 16px 16px;
}

.parts {
  gap: 16px;
  min-height: 0;
  overflow-y: auto;
}

.whole h3 {
  margin-bottom: 6px;
}

.notice {
  padding: 8px 12px;
  border-radius: var(--radius);
  overflow-wrap: anywhere;
}

.problem {
  flex: none;
  max-height: 30vh;
  overflow-y: auto;
  background: var(--bad-soft);
  white-space: pre-line;
}

.warnings {
  background: var(--warn-soft);
}

.warnings p {
  display: flex;
  gap: 8px;
}

.warnings svg {
  margin-top: 2px;
  color: var(--warn);
}
</style>
