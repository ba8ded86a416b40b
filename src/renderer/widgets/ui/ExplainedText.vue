<script setup lang="ts">
import { computed } from 'vue';
import { TERMS } from './terms';
import UiTip from './UiTip.vue';

/** Text in which "bad day" and "fragile" are explained on hover and on focus. */
const props = defineProps<{ text: string }>();
/** Every second part is a term. */
const parts = computed(() => props.text.split(/\b(bad[\s-]days?|fragile)\b/i));
const aboutOf = (term: string): string => (term.toLowerCase() === 'fragile' ? TERMS.fragile : TERMS.badDay);
</script>

<template>
  <template v-for="(part, i) in parts" :key="i">
    <UiTip v-if="i % 2" :text="aboutOf(part)" side="top"
      ><span class="term" tabindex="0" :aria-description="aboutOf(part)">{{ part }}</span></UiTip
    ><template v-else>{{ part }}</template>
  </template>
</template>
