<script setup lang="ts">
import { useReplacementStore } from '../state/cluster/replacementStore';
import FormDialog from '../widgets/ui/FormDialog.vue';

const replacement = useReplacementStore();
</script>

<template>
  <FormDialog
    v-if="replacement.question !== null"
    open
    :title="replacement.question.title"
    :about="replacement.question.reason"
    action="Stop it and continue"
    @update:open="replacement.question?.answer(false)"
    @submit="replacement.question?.answer(true)"
  />
</template>
