<script setup lang="ts">
import UiDialog from '../ui/UiDialog.vue';

/** Dialog frame for overriding the cluster's settings on one node or link, with a button to remove the override. */
defineProps<{ open: boolean; title: string; about: string }>();
const emit = defineEmits<{ close: []; own: []; usual: [] }>();
</script>

<template>
  <UiDialog :open="open" :title="title" :about="about" @update:open="(nowOpen) => !nowOpen && emit('close')">
    <form @submit.prevent="emit('own')">
      <slot />
      <footer>
        <button type="button" class="button" @click="emit('usual')">Use cluster settings</button>
        <button type="submit" class="button primary">Apply</button>
      </footer>
    </form>
  </UiDialog>
</template>

<style scoped>
form {
  display: grid;
  grid-template-columns: 1fr 150px;
  align-items: center;
  gap: 10px;
  margin-top: 14px;
}
</style>
