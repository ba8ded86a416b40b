<script setup lang="ts">
import { Check, ChevronDown, Tag } from '@lucide/vue';
import {
  DropdownMenuCheckboxItem,
  DropdownMenuContent,
  DropdownMenuItemIndicator,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { computed } from 'vue';
import { count, plural } from '../../basics/format';
import { useRunsStore } from '../../state/runs/runsStore';

/** The tags there are: those that are ticked are words of the search. */
const store = useRunsStore();

const words = computed(() => store.query.split(/\s+/).filter((word) => word !== ''));
const chosen = computed(() => store.tags.filter(({ tag }) => words.value.includes(tag)));

function choose(tag: string, on: boolean): void {
  const others = words.value.filter((word) => word !== tag);
  store.query = (on ? [...others, tag] : others).join(' ');
}

/** The menu stays, so that several can be ticked. */
function stay(event: Event): void {
  event.preventDefault();
}
</script>

<template>
  <DropdownMenuRoot v-if="store.tags.length > 0">
    <DropdownMenuTrigger class="button small-button tags" :class="{ on: chosen.length > 0 }">
      <Tag :size="13" aria-hidden="true" />
      {{ chosen.length === 0 ? 'Tags' : plural(chosen.length, 'tag') }}
      <ChevronDown :size="13" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="floating menu" align="start" :side-offset="4" :collision-padding="8">
        <DropdownMenuCheckboxItem
          v-for="{ tag, runs } in store.tags"
          :key="tag"
          class="menu-item"
          :model-value="words.includes(tag)"
          @update:model-value="choose(tag, $event === true)"
          @select="stay"
        >
          <span class="tick"
            ><DropdownMenuItemIndicator><Check :size="14" aria-hidden="true" /></DropdownMenuItemIndicator
          ></span>
          <span class="grow">{{ tag }}</span>
          <span class="faint small" :title="plural(runs, 'run')">{{ count(runs) }}</span>
        </DropdownMenuCheckboxItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style scoped>
.tags.on {
  border-color: transparent;
  background: var(--accent-soft);
  color: var(--accent-strong);
}

.tick {
  display: grid;
  place-items: center;
  width: 14px;
  height: 14px;
}
</style>
