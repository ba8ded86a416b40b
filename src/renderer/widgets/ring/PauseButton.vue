<script setup lang="ts">
import { Play } from '@lucide/vue';
import { computed } from 'vue';
import { useActions } from '../../actions/useActions';
import { useLabStore } from '../../state/cluster/labStore';
import { useMomentStore } from '../../state/cluster/momentStore';
import ActionButton from '../ui/ActionButton.vue';

const lab = useLabStore();
const moment = useMomentStore();
const actions = useActions();

const resumes = computed(() => lab.viewPaused && !moment.playing);
</script>

<template>
  <span class="pause">
    <ActionButton
      :action="resumes ? { ...actions.pauseView, icon: Play } : actions.pauseView"
      :label="resumes ? 'Resume' : 'Pause'"
      :pressed="lab.viewPaused"
      small
    />
  </span>
</template>

<style scoped>
.pause {
  display: flex;
}

/* Both labels take the same width, so that the button keeps its place. */
.pause :deep(.label) {
  width: 3.9em;
  text-align: left;
}
</style>
