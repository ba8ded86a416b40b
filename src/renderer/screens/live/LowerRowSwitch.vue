<script setup lang="ts">
import { useActions } from '../../actions/useActions';
import { useViewStore } from '../../state/view/viewStore';

/** This component switches between charts and logs. */
const view = useViewStore();
const { toggleLogs } = useActions();
</script>

<template>
  <button
    type="button"
    class="button small-button"
    :class="{ quiet: view.lowerRow === 'charts' }"
    :title="toggleLogs.about"
    @click="toggleLogs.run()"
  >
    {{ view.lowerRow === 'logs' ? 'Show charts' : 'Show logs' }} <kbd aria-hidden="true">L</kbd>
  </button>
</template>
