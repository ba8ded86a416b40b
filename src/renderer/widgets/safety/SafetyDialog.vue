<script setup lang="ts">
import { FolderOpen, X } from '@lucide/vue';
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui';
import { computed, onBeforeUnmount, ref, useTemplateRef, watch } from 'vue';
import { MAX_NODES, nodeLetter, serverIds } from '../../../shared/basics/ids';
import { count, plural } from '../../basics/format';
import EventDiagram from './EventDiagram.vue';
import { nodesIn } from './eventLanes';
import PropertyTable from './PropertyTable.vue';
import { useSafetyStore } from '../../state/safety/safetyStore';
import ViolationCard from './ViolationCard.vue';

/** What was checked: of the running cluster, or of a trace that was written elsewhere. */
const safety = useSafetyStore();
const picker = useTemplateRef<HTMLInputElement>('picker');
const chosen = ref(0);
const dropping = ref(false);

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
  if (trace === null) return 'Every running cluster is checked, from what its nodes and clients tell.';
  const drawn =
    trace.events.length < trace.eventCount
      ? `, of which the first ${count(trace.events.length)} are drawn`
      : '';
  return `${trace.fileName}: ${plural(trace.eventCount, 'event')}${drawn}.`;
});
/** All that a cluster may have: a violation stays when its nodes have been removed. */
const LETTERS = serverIds(MAX_NODES).map(nodeLetter);
const nodes = computed(() => (safety.trace === null ? LETTERS : nodesIn(safety.trace.events)));
/** An event of a violation may be cut to what matters of it, so it is found by its line. */
const marked = computed(() => {
  const lines = new Set(
    safety.trace?.report.violations.flatMap(({ events }) => events.map(({ line }) => line)),
  );
  return new Set(safety.trace?.events.filter(({ line }) => lines.has(line)));
});

watch(
  () => safety.trace,
  (trace) => {
    const line = trace?.report.violations[0]?.events.at(-1)?.line;
    chosen.value = Math.max(0, trace?.events.findIndex((event) => event.line === line) ?? 0);
  },
);

function check(file: File | undefined): void {
  if (file !== undefined) void safety.checkFile(file);
}

function picked(): void {
  check(picker.value?.files?.[0]);
  if (picker.value !== null) picker.value.value = '';
}

function dropped(event: DragEvent): void {
  dropping.value = false;
  check(event.dataTransfer?.files[0]);
}
</script>

<template>
  <DialogRoot v-model:open="safety.open">
    <DialogPortal>
      <DialogOverlay class="veil" />
      <DialogContent
        class="floating checks"
        :class="{ dropping }"
        @dragover.prevent="dropping = true"
        @dragleave="dropping = false"
        @drop.prevent="dropped"
      >
        <header>
          <div class="grow">
            <DialogTitle as="h2">Safety checks</DialogTitle>
            <DialogDescription class="soft">{{ about }}</DialogDescription>
          </div>
          <button v-if="safety.trace !== null" type="button" class="button" @click="safety.closeTrace">
            The running cluster
          </button>
          <button type="button" class="button" :disabled="safety.isReading" @click="picker?.click()">
            <FolderOpen :size="15" aria-hidden="true" />{{ safety.isReading ? 'Checking…' : 'Check a trace' }}
          </button>
          <input
            ref="picker"
            type="file"
            hidden
            accept=".jsonl,.ndjson,.json,.log,.txt"
            aria-label="A trace"
            @change="picked"
          />
          <DialogClose class="button quiet icon-only" aria-label="Close">
            <X :size="16" aria-hidden="true" />
          </DialogClose>
        </header>
        <p v-if="safety.problem !== null" class="problem selectable" role="alert">{{ safety.problem }}</p>
        <div class="parts">
          <p v-if="safety.report === null" class="soft">
            No cluster is running. Drop a trace of any Raft implementation here to check it.
          </p>
          <template v-else>
            <PropertyTable :report="safety.report" />
            <EventDiagram
              v-if="safety.trace !== null"
              v-model:chosen="chosen"
              :events="safety.trace.events"
              :nodes="nodes"
              :marked="marked"
            />
            <ViolationCard
              v-for="violation in safety.report.violations"
              :key="`${violation.property} ${violation.text}`"
              :violation="violation"
              :nodes="nodes"
              :is-live="safety.trace === null"
            />
          </template>
        </div>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.checks {
  position: fixed;
  top: 50%;
  left: 50%;
  display: flex;
  flex-direction: column;
  gap: 10px;
  width: min(980px, calc(100vw - 60px));
  max-height: calc(100vh - 60px);
  padding: 14px 16px 16px;
  transform: translate(-50%, -50%);
}

.dropping {
  outline: 2px dashed var(--accent);
  outline-offset: -6px;
}

header {
  display: flex;
  gap: 8px;
  align-items: center;
}

.grow {
  flex: 1;
  min-width: 0;
}

h2 {
  font-size: 15px;
}

.parts {
  display: flex;
  flex-direction: column;
  gap: 16px;
  min-height: 0;
  overflow-y: auto;
}

.problem {
  padding: 8px 12px;
  border-radius: var(--radius);
  background: var(--bad-soft);
  overflow-wrap: anywhere;
}
</style>
