<script setup lang="ts">
/** A folded group of fields. Its summary shows their values, so that no hidden input goes unnoticed. */
defineProps<{ title: string; values: readonly string[] }>();
const isOpen = defineModel<boolean>('open', { required: true });

function onToggle({ target }: Event): void {
  if (target instanceof HTMLDetailsElement) isOpen.value = target.open;
}
</script>

<template>
  <details :open="isOpen" @toggle="onToggle">
    <summary>
      <strong>{{ title }}</strong>
      <span v-for="value in values" :key="value" class="soft small">{{ value }}</span>
    </summary>
    <div class="fields flex-column"><slot /></div>
  </details>
</template>

<style scoped>
details {
  padding-top: 9px;
  border-top: 1px solid var(--line);
}

summary {
  border-radius: var(--radius-small);
}

span {
  display: block;
  margin: 2px 0 0 13px;
}

[open] > summary span {
  display: none;
}

.fields {
  gap: 8px;
  padding-top: 8px;
}
</style>
