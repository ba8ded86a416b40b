<script setup lang="ts">
import { useActions } from '../../actions/useActions';
import { useViewStore } from '../../state/view/viewStore';

/** This component switches between charts and logs. Its label is vertical, so it takes no height from either. */
const view = useViewStore();
const { toggleLogs } = useActions();
</script>

<template>
  <button type="button" class="button small-button" :title="toggleLogs.about" @click="toggleLogs.run()">
    {{ view.lowerRow === 'logs' ? 'Show charts' : 'Show logs' }} <kbd aria-hidden="true">L</kbd>
  </button>
</template>

<style scoped>
.button {
  flex: none;
  width: 24px;
  height: auto;
  margin-left: -4px;
  padding: 0;
  writing-mode: vertical-rl;
  transform: rotate(180deg);
}
</style>
