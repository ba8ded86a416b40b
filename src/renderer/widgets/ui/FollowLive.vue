<script setup lang="ts">
import SwitchRow from './SwitchRow.vue';

/** Shows whether a form follows the cluster on Live, with remarks on what it cannot take from there. */
defineProps<{ label: string; tip: string; remarks: readonly string[] }>();
const follows = defineModel<boolean>({ required: true });
</script>

<template>
  <div>
    <SwitchRow v-model="follows" :label="label" :tip="tip" />
    <p v-for="remark in remarks" :key="remark" class="small warning-text" role="status">{{ remark }}</p>
  </div>
</template>

<style scoped>
p {
  line-height: 1.4;
}
</style>
