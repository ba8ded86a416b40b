<script setup lang="ts" generic="T extends string">
import { Check } from '@lucide/vue';
import { DropdownMenuRadioGroup, DropdownMenuRadioItem } from 'reka-ui';

defineProps<{
  label: string;
  options: readonly { readonly value: T; readonly name: string; readonly blocked?: string | null }[];
}>();
const model = defineModel<T>({ required: true });
</script>

<template>
  <DropdownMenuRadioGroup class="menu-choices" :model-value="model" :aria-label="label">
    <p class="menu-label" aria-hidden="true">{{ label }}</p>
    <DropdownMenuRadioItem
      v-for="{ value, name, blocked } in options"
      :key="value"
      class="menu-item"
      :value="value"
      :disabled="Boolean(blocked)"
      :title="blocked"
      @select="model = value"
    >
      <Check class="menu-tick" :size="15" aria-hidden="true" />{{ name }}
    </DropdownMenuRadioItem>
  </DropdownMenuRadioGroup>
</template>
