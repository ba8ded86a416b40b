<script setup lang="ts">
import { computed, shallowRef, useTemplateRef, watchEffect } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { SvgView } from '../charts/svgView';
import { pointIn, useSize } from '../ui/useSize';
import { bandWords } from './bandWords';
import { COMMIT_MODES } from './commitLines';
import ElectionButtons from './ElectionButtons.vue';
import { historySvg } from './historySvg';
import { outageLabels } from './outageWords';
import { bandAt, commitsAt, valuesAt } from './readings';
import type { Scene } from './scene';
import { momentAt, secondsAgo } from './timeAxis';

const props = defineProps<{
  scene: Scene;
  /** Lab time of the past moment that a paused view shows, or null. */
  shownMs: number | null;
}>();
/** `open` gives the index of an outage among all of the scene's. `read` gives the values under the pointer, or null. */
const emit = defineEmits<{ open: [index: number]; read: [words: string | null] }>();

const box = useTemplateRef<HTMLElement>('box');
const size = useSize(box);
const pointer = shallowRef<{ readonly x: number; readonly y: number } | null>(null);

const drawing = computed(() => historySvg(props.scene, size.value.width, size.value.height));
const extent = computed(() => ({
  top: drawing.value.layout.terms.top - 2,
  bottom: drawing.value.layout.commits.bottom,
}));
const lineAt = (x: number) => ({
  left: `${x}px`,
  top: `${extent.value.top}px`,
  height: `${extent.value.bottom - extent.value.top}px`,
});
const playhead = computed(() =>
  props.shownMs === null ? undefined : drawing.value.pieces.at(-1)?.x(props.shownMs),
);

const reading = computed(() => {
  const moment = pointer.value && momentAt(drawing.value.pieces, pointer.value.x);
  if (pointer.value === null || moment === null || moment.atMs < moment.piece.section.fromMs) return null;
  const { piece, atMs } = moment;
  const { nodes, termsMode, commitMode, isTimed } = props.scene;
  const { top, bottom } = drawing.value.layout.terms;
  const node =
    termsMode === 'lanes'
      ? nodes[Math.floor(((pointer.value.y - top) / (bottom - top)) * nodes.length)]
      : undefined;
  const band = node === undefined ? undefined : bandAt(piece, node, atMs);
  const outage = piece.outages.find(({ fromMs, toMs }) => atMs >= fromMs && atMs <= toMs);
  return [
    secondsAgo((atMs - piece.nowMs) / 1000),
    outage && outageLabels(outage, isTimed)[0],
    band
      ? `${nodeLetter(band.node)}: ${bandWords(band)}`
      : `term ${valuesAt(piece.section.nodes, 'term', atMs)}`,
    `${COMMIT_MODES[commitMode].label} ${commitsAt(piece.section, commitMode, atMs)}`,
  ]
    .filter(Boolean)
    .join(' — ');
});
watchEffect(() => {
  emit('read', reading.value);
});
</script>

<template>
  <div ref="box" class="history" @pointermove="pointer = pointIn(box, $event)" @pointerleave="pointer = null">
    <template v-if="size.width > 0 && scene.episodes.length > 0">
      <SvgView :drawing="drawing" aria-hidden="true" />
      <div v-if="playhead !== undefined" class="line playhead" :style="lineAt(playhead)"></div>
      <div v-if="pointer !== null && reading !== null" class="line" :style="lineAt(pointer.x)"></div>
      <ElectionButtons
        :shades="drawing.shades"
        v-bind="extent"
        :is-timed="scene.isTimed"
        @open="emit('open', $event)"
      />
    </template>
  </div>
</template>

<style scoped>
.history {
  position: absolute;
  inset: 0;
  font-size: var(--size-small);

  /* A redraw must not lay out the rest of the window again. */
  contain: strict;
}

svg {
  display: block;
}

.line {
  position: absolute;
  border-left: 1px solid var(--text-soft);
  pointer-events: none;
}

.playhead {
  margin-left: -1px;
  border-left: 2px solid var(--accent);
}
</style>
