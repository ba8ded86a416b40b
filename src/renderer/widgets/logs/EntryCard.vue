<script setup lang="ts">
import { Check, X } from '@lucide/vue';
import { PopoverAnchor, PopoverClose, PopoverContent, PopoverPortal, PopoverRoot } from 'reka-ui';
import { computed, shallowRef, watch } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import type { EntryHolders } from '../../../shared/cluster/logView';
import { colourToken } from '../ui/colours';
import { count, timeOfDay } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useClientStore } from '../../state/logs/clientStore';
import { commandInWords } from '../../../shared/cluster/commandWords';
import { entryAt, holdersOf, type Holder } from './entryHolders';
import { useLogsStore } from '../../state/logs/logsStore';
import type { EntryPlace } from '../../state/logs/logWindow';

/**
 * Popover for the selected log entry: its full command, and which nodes have stored it (since when) and committed it.
 */
const props = defineProps<{ boxOf: (place: EntryPlace) => DOMRect }>();
const emit = defineEmits<{ closed: [] }>();
const lab = useLabStore();
const store = useLogsStore();
const client = useClientStore();

const told = shallowRef<EntryHolders | null>(null);
const place = computed(() => (store.opened ? store.selected : null));
const entry = computed(() =>
  place.value === null || store.logs === null ? null : entryAt(store.logs, place.value),
);
const holders = computed(() =>
  place.value === null || store.logs === null || entry.value === null
    ? []
    : holdersOf(store.logs, place.value.index, entry.value, told.value),
);
/** Cache key of the selected entry and its replication state. A change triggers a new request for holder details. */
const known = computed(() => {
  if (place.value === null) return '';
  return [place.value.index, ...holders.value.map(({ has, committed }) => `${has} ${committed}`)].join();
});

watch(known, async () => {
  const index = place.value?.index;
  if (index !== told.value?.index) told.value = null;
  if (index === undefined) return;
  const answer = await lab
    .lab()
    .entryHolders(index)
    .catch(() => null);
  if (place.value?.index === index) told.value = answer;
});

const anchor = {
  getBoundingClientRect: () => (place.value === null ? new DOMRect() : props.boxOf(place.value)),
};

function holds({ has, instead, sinceMs }: Holder): string {
  const wallMs = sinceMs === null ? null : lab.buffers.clock.wallTime(sinceMs);
  switch (has) {
    case 'onDisk':
      return wallMs === null ? 'on disk' : `on disk since ${timeOfDay(wallMs)}`;
    case 'inMemory':
      return store.logs?.reconstructed ? 'in its log' : 'not on disk yet';
    case 'snapshot':
      return 'in its snapshot';
    case 'other':
      return `has ${instead ?? 'another entry'}`;
    case 'nothing':
      return 'does not have it';
  }
}

function leave(event: Event): void {
  event.preventDefault();
  emit('closed');
}
</script>

<template>
  <PopoverRoot :open="place !== null" @update:open="$event || store.close()">
    <PopoverAnchor :reference="anchor" />
    <PopoverPortal>
      <PopoverContent
        v-if="place !== null"
        class="floating"
        side="top"
        :side-offset="6"
        :collision-padding="8"
        :aria-label="`Entry ${place.index}`"
        @close-auto-focus="leave"
      >
        <div class="entry">
          <header class="flex-row">
            <h2>Entry {{ count(place.index) }}</h2>
            <span v-if="entry !== null" class="soft">term {{ entry.term }}</span>
            <span v-if="entry !== null && client.isMine(place.index, entry)" class="mine tint-accent"
              >yours</span
            >
            <PopoverClose class="button quiet icon-only" aria-label="Close">
              <X :size="14" aria-hidden="true" />
            </PopoverClose>
          </header>
          <p v-if="entry === null" class="soft">{{ nodeLetter(place.node) }} has no such entry.</p>
          <template v-else>
            <p class="command selectable">{{ commandInWords(entry.command) }}</p>
            <ul>
              <li
                v-for="holder in holders"
                :key="holder.node"
                class="flex-row"
                :style="{ '--node': colourToken(holder.node) }"
              >
                <span class="letter node-letter">{{ nodeLetter(holder.node) }}</span>
                <span :class="{ faint: holder.has !== 'onDisk' }">{{ holds(holder) }}</span>
                <span v-if="holder.committed" class="committed flex-row">
                  <Check :size="12" :stroke-width="2.5" aria-hidden="true" />committed
                </span>
              </li>
            </ul>
          </template>
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style scoped>
.entry {
  width: max-content;
  min-width: 260px;
  max-width: 400px;
  max-height: min(420px, var(--reka-popover-content-available-height, 80vh));
  padding: 6px 12px 10px;
  overflow-y: auto;
}

header {
  min-height: 28px;
}

header .button {
  margin: 0 -6px 0 auto;
}

.mine {
  padding: 0 6px;
  border-radius: 4px;
  font-size: var(--size-small);
}

.command {
  margin-bottom: 6px;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}

li {
  gap: 7px;
  min-height: 23px;
  font-size: var(--size-small);
  white-space: nowrap;
}

.letter {
  border-width: 1.5px;
}

.committed {
  gap: 3px;
  margin-left: auto;
  padding-left: 12px;
  color: var(--good);
}
</style>
