<script setup lang="ts">
import { RotateCcw } from '@lucide/vue';
</script>

<template>
  <button type="button" class="button quiet small-button">
    <RotateCcw :size="13" aria-hidden="true" />Reset
  </button>
</template>
