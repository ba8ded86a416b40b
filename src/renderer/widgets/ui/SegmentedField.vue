<script setup lang="ts" generic="T extends string">
import { ToggleGroupItem, ToggleGroupRoot } from 'reka-ui';

defineProps<{
  label: string;
  options: readonly { readonly value: T; readonly name: string; readonly blocked?: string | null }[];
  disabled?: boolean;
}>();
const model = defineModel<T>({ required: true });
</script>

<template>
  <ToggleGroupRoot
    class="segments"
    type="single"
    :model-value="model"
    :disabled="disabled"
    :aria-label="label"
  >
    <ToggleGroupItem
      v-for="option in options"
      :key="option.value"
      class="segment"
      :value="option.value"
      :disabled="(option.blocked ?? null) !== null"
      :title="option.blocked ?? undefined"
      @click="model = option.value"
    >
      {{ option.name }}
    </ToggleGroupItem>
  </ToggleGroupRoot>
</template>
