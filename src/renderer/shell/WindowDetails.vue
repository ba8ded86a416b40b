<script setup lang="ts">
import { onBeforeUnmount, ref } from 'vue';
import { nodeLetter } from '../../shared/basics/ids';
import { drawLoop } from '../basics/drawLoop';
import { count } from '../basics/format';
import { useLabStore } from '../state/cluster/labStore';

const READ_EVERY_MS = 1000;

const lab = useLabStore();
const fps = ref(drawLoop.fps);
const timer = setInterval(() => {
  fps.value = drawLoop.fps;
}, READ_EVERY_MS);
onBeforeUnmount(() => {
  clearInterval(timer);
});
</script>

<template>
  <div class="details selectable stack" tabindex="0">
    <dl>
      <dt class="soft">Frame rate</dt>
      <dd>{{ fps }} fps</dd>
      <dt class="soft">Frames coalesced</dt>
      <dd>{{ count(lab.view.coalesced) }}</dd>
    </dl>
    <p class="faint small">Frames are merged when this window is slow. No measurement is lost.</p>
    <dl v-if="lab.running !== null">
      <template v-for="{ id, pid } in lab.running.nodes" :key="id">
        <dt class="soft">Node {{ nodeLetter(id) }}</dt>
        <dd>{{ pid === null ? 'no process' : `pid ${pid}` }}</dd>
      </template>
    </dl>
  </div>
</template>

<style scoped>
.details {
  width: 240px;
  max-height: 70vh;
  padding: 12px 14px;
  overflow-y: auto;
}

dl {
  display: grid;
  grid-template-columns: 1fr auto;
  gap: 2px 12px;
}

dd {
  text-align: right;
}
</style>
