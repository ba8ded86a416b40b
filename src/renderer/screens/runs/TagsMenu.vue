<script setup lang="ts">
import { Check, ChevronDown, Tag } from '@lucide/vue';
import { DropdownMenuCheckboxItem } from 'reka-ui';
import { computed } from 'vue';
import { count, plural } from '../../basics/format';
import { useRunsStore } from '../../state/runs/runsStore';
import { useRunTableStore } from '../../state/runs/runTableStore';
import UiMenu from '../../widgets/ui/UiMenu.vue';

/** This component is a menu of all run tags. Ticking a tag adds it to the search query. */
const runs = useRunsStore();
const store = useRunTableStore();
const tags = computed(() => runs.listing?.tags ?? []);

const words = computed(() => store.query.split(/\s+/).filter((word) => word !== ''));
/** A search takes a dash for a space, which keeps a tag one word of the query. */
const wordOf = (tag: string): string => tag.replaceAll(/\s+/g, '-');
const isChosen = (tag: string): boolean => words.value.includes(wordOf(tag));
const chosen = computed(() => tags.value.filter(({ tag }) => isChosen(tag)));

function choose(tag: string, on: boolean): void {
  const others = words.value.filter((word) => word !== wordOf(tag));
  store.query = (on ? [...others, wordOf(tag)] : others).join(' ');
}
</script>

<template>
  <UiMenu v-if="tags.length > 0" align="start">
    <template #trigger>
      <button type="button" class="button small-button tags" :class="{ on: chosen.length > 0 }">
        <Tag :size="13" aria-hidden="true" />
        {{ chosen.length === 0 ? 'Tags' : plural(chosen.length, 'tag') }}
        <ChevronDown :size="13" aria-hidden="true" />
      </button>
    </template>
    <DropdownMenuCheckboxItem
      v-for="{ tag, runs: having } in tags"
      :key="tag"
      class="menu-item"
      :model-value="isChosen(tag)"
      @update:model-value="choose(tag, $event === true)"
      @select.prevent
    >
      <Check class="menu-tick" :size="15" aria-hidden="true" />
      <span class="grow">{{ tag }}</span>
      <span class="faint small" :title="plural(having, 'run')">{{ count(having) }}</span>
    </DropdownMenuCheckboxItem>
  </UiMenu>
</template>

<style scoped>
.tags.on {
  border-color: transparent;
  background: var(--accent-soft);
  color: var(--accent-strong);
}
</style>
