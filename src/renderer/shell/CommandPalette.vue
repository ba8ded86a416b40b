<script setup lang="ts">
import { Search } from '@lucide/vue';
import {
  DialogContent,
  DialogDescription,
  DialogTitle,
  ListboxContent,
  ListboxFilter,
  ListboxItem,
  ListboxRoot,
} from 'reka-ui';
import { computed, ref, watch } from 'vue';
import { keyCap, type LabAction } from '../actions/action';
import { failureActions } from '../actions/failureActions';
import { useActions } from '../actions/useActions';
import { matching } from './matching';
import { useViewStore } from '../state/view/viewStore';
import DialogFrame from '../widgets/ui/DialogFrame.vue';

const view = useViewStore();
const actions = [...Object.values(useActions()), ...failureActions()].filter(
  (action) => action.id !== 'commandPalette',
);
const wanted = ref('');
const found = computed(() => matching(wanted.value, actions));

watch(
  () => view.paletteOpen,
  () => {
    wanted.value = '';
  },
);

function choose(action: LabAction): void {
  if (action.blocked() !== null) return;
  view.paletteOpen = false;
  action.run();
}
</script>

<template>
  <DialogFrame v-model:open="view.paletteOpen">
    <DialogContent class="floating palette">
      <DialogTitle class="unseen">Find an action</DialogTitle>
      <DialogDescription class="unseen">Type part of its name.</DialogDescription>
      <ListboxRoot highlight-on-hover>
        <div class="search flex-row">
          <Search :size="16" aria-hidden="true" />
          <ListboxFilter
            v-model="wanted"
            auto-focus
            placeholder="Crash, heal, measure, export…"
            aria-label="Find an action"
          />
        </div>
        <ListboxContent class="found">
          <ListboxItem
            v-for="action in found"
            :key="action.id"
            :value="action.id"
            class="menu-item"
            :disabled="action.blocked() !== null"
            @select="choose(action)"
          >
            <component :is="action.icon" :size="15" :stroke-width="1.9" aria-hidden="true" />
            <span class="title">{{ action.title }}</span>
            <span class="grow truncate faint small">{{ action.blocked() ?? action.about }}</span>
            <kbd v-if="action.keys[0]">{{ keyCap(action.keys[0]) }}</kbd>
          </ListboxItem>
          <p v-if="found.length === 0" class="none soft">No matching actions.</p>
        </ListboxContent>
      </ListboxRoot>
    </DialogContent>
  </DialogFrame>
</template>

<style scoped>
.palette {
  position: fixed;
  top: 16vh;
  left: 50%;
  width: min(620px, calc(100vw - 40px));
  overflow: hidden;
  transform: translateX(-50%);
  animation: fade var(--quick) ease-out;
}

.search {
  gap: 10px;
  padding: 0 14px;
  border-bottom: 1px solid var(--line);
  color: var(--text-faint);
}

.search input {
  flex: 1;
  height: 44px;
  border: 0;
  outline: 0;
  background: none;
  color: var(--text);
  font-size: var(--size-title);
  user-select: text;
}

.found {
  max-height: min(420px, 55vh);
  padding: 6px;
  overflow-y: auto;
}

.title {
  flex: none;
}

.none {
  padding: 18px;
  text-align: center;
}
</style>
