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

/** Commas keep each tag a phrase of its own in the query. */
const phrases = computed(() => store.query.split(/,(?!\d)/).flatMap((phrase) => phrase.trim() || []));
const phraseOf = (tag: string): string => tag.replaceAll(',', ';');
const isChosen = (tag: string): boolean => phrases.value.includes(phraseOf(tag));
const chosen = computed(() => tags.value.filter(({ tag }) => isChosen(tag)));

function choose(tag: string, on: boolean): void {
  const others = phrases.value.filter((phrase) => phrase !== phraseOf(tag));
  store.query = (on ? [...others, phraseOf(tag)] : others).join(', ');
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
