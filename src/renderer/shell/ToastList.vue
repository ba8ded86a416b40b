<script setup lang="ts">
import { CircleAlert, CircleCheck, Download, X } from '@lucide/vue';
import { useSaving } from '../state/export/saving';
import { useToastStore } from '../state/view/toastStore';
import UiButton from '../widgets/ui/UiButton.vue';

const store = useToastStore();
const saving = useSaving();
</script>

<template>
  <ol class="toasts" aria-live="polite" aria-label="Messages">
    <li v-for="toast in store.toasts" :key="toast.id" class="floating" :class="toast.kind">
      <component :is="toast.kind === 'done' ? CircleCheck : CircleAlert" :size="16" aria-hidden="true" />
      <span class="selectable">{{ toast.text }}</span>
      <button v-if="toast.action" type="button" class="button small-button" @click="store.act(toast)">
        {{ toast.action.label }}
      </button>
      <UiButton :icon="X" look="quiet" aria-label="Dismiss" @click="store.dismiss(toast.id)" />
    </li>
    <li v-for="[path, { fileName, share }] in saving.slow" :key="path" class="floating">
      <Download :size="16" aria-hidden="true" />
      <span>Saving {{ fileName }}…</span>
      <progress v-bind="share === null ? {} : { value: share }" :aria-label="`Saving ${fileName}`" />
      <button type="button" class="button small-button" @click="saving.cancel(path)">Cancel</button>
    </li>
  </ol>
</template>

<style scoped>
.toasts {
  position: fixed;
  /* Position toasts so that a short message covers only the status bar. */
  right: 40px;
  bottom: 1px;
  z-index: 70;
  display: grid;
  gap: 4px;
  justify-items: end;
}

li {
  display: flex;
  align-items: flex-start;
  gap: 9px;
  max-width: min(760px, 100vw - 130px);
  padding: 2px 4px 2px 12px;
  line-height: 1.5;
}

li > svg {
  margin-top: 3px;
}

li > span {
  padding: 2px 0 0;
  overflow-wrap: anywhere;
}

progress {
  flex: none;
  align-self: center;
  width: 110px;
  accent-color: var(--accent);
}

.done > svg {
  color: var(--good);
}

.problem > svg {
  color: var(--bad);
}

li > :deep(.icon-only) {
  width: 22px;
  height: 22px;
}
</style>
