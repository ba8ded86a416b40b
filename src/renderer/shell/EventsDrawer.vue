<script setup lang="ts">
import { X } from '@lucide/vue';
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import type { LabEventKind } from '../../shared/cluster/labEvent';
import { nodeLetter } from '../../shared/basics/ids';
import { colourToken } from '../widgets/ui/colours';
import { plural } from '../basics/format';
import { useLabStore } from '../state/cluster/labStore';
import EventTime from './EventTime.vue';
import { useViewStore } from '../state/view/viewStore';
import UiButton from '../widgets/ui/UiButton.vue';

const lab = useLabStore();
const view = useViewStore();
const list = useTemplateRef<HTMLOListElement>('list');

const SHOWN = 300;
const KINDS: Readonly<Record<LabEventKind, string>> = {
  fault: 'fault',
  election: 'election',
  retune: 'retune',
  measure: 'measure',
  warning: 'warning',
  info: '',
};
const events = computed(() => lab.events.slice(-SHOWN));
/** Scrolls to the newest event, unless the user has scrolled up to read. */
watch([() => events.value.at(-1)?.sequence, () => view.eventsOpen], async ([, open], [, wasOpen]) => {
  const element = list.value;
  const atEnd = element === null || element.scrollHeight - element.scrollTop - element.clientHeight < 40;
  if (!open || (wasOpen && !atEnd)) return;
  await nextTick();
  list.value?.scrollTo({ top: list.value.scrollHeight });
});
</script>

<template>
  <aside v-if="view.eventsOpen" class="floating drawer flex-column" aria-label="Events">
    <header class="flex-row">
      <h2>Events</h2>
      <span class="faint small">{{ plural(lab.events.length, 'event') }}</span>
      <span class="space"></span>
      <UiButton :icon="X" look="quiet" aria-label="Close" @click="view.eventsOpen = false" />
    </header>
    <ol ref="list" class="selectable" tabindex="0">
      <li v-for="event in events" :key="event.sequence" :class="event.kind">
        <EventTime :at-ms="event.atMs" />
        <span class="kind faint">{{ KINDS[event.kind] }}</span>
        <span class="who" :style="event.node === null ? undefined : { '--node': colourToken(event.node) }">{{
          event.node === null ? '' : nodeLetter(event.node)
        }}</span>
        <span class="text">{{ event.text }}</span>
      </li>
    </ol>
    <p v-if="events.length === 0" class="none soft">No events yet. Press K to crash the leader.</p>
  </aside>
</template>

<style scoped>
.drawer {
  position: fixed;
  bottom: 34px;
  left: 66px;
  width: min(620px, calc(100vw - 80px));
  height: min(380px, 60vh);
}

header {
  padding: 8px 8px 8px 14px;
  border-bottom: 1px solid var(--line);
}

ol {
  flex: 1;
  padding: 6px 14px 10px;
  overflow-y: auto;
}

li {
  display: grid;
  grid-template-columns: 92px 62px 18px minmax(0, 1fr);
  gap: 6px;
  padding: 2px 0;
  font-size: var(--size-small);
}

.text {
  overflow-wrap: anywhere;
}

.fault .kind,
.warning .kind {
  color: var(--warn);
}

.retune .kind,
.measure .kind {
  color: var(--accent);
}

.who {
  color: var(--node);
  font-weight: 640;
}

.none {
  padding: 20px;
  text-align: center;
}
</style>
