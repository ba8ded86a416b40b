<script setup lang="ts">
/** The upper edge of a panel: drag it or use the arrow keys; a double click or Enter restores the default height. */
const props = defineProps<{ px: number; minPx: number; maxPx: number }>();
const emit = defineEmits<{ resize: [px: number | null] }>();

const STEP_PX = 24;
/** During a drag, the pointer's y plus the panel's height (a constant sum); otherwise null. */
let anchorPx: number | null = null;

function resize(px: number): void {
  emit('resize', Math.round(Math.max(props.minPx, Math.min(props.maxPx, px))));
}

function grab({ currentTarget, pointerId, clientY }: PointerEvent): void {
  if (currentTarget instanceof Element) currentTarget.setPointerCapture(pointerId);
  anchorPx = clientY + props.px;
}

function drag({ clientY }: PointerEvent): void {
  if (anchorPx !== null) resize(anchorPx - clientY);
}

function release(): void {
  anchorPx = null;
}
</script>

<template>
  <div
    class="resizer"
    role="separator"
    tabindex="0"
    aria-label="Height of the lower panel"
    :aria-valuenow="Math.round(px)"
    :aria-valuemin="minPx"
    :aria-valuemax="Math.round(maxPx)"
    @pointerdown.left="grab"
    @pointermove="drag"
    @lostpointercapture="release"
    @dblclick="emit('resize', null)"
    @keydown.enter.stop="emit('resize', null)"
    @keydown.up.prevent="resize(px + STEP_PX)"
    @keydown.down.prevent="resize(px - STEP_PX)"
  ></div>
</template>

<style scoped>
.resizer {
  display: grid;
  place-items: center;
  border-radius: 4px;
  cursor: row-resize;
  touch-action: none;
}

.resizer::before {
  content: '';
  width: 44px;
  border-top: 3px solid var(--line-strong);
  border-radius: 2px;
}

.resizer:hover::before {
  border-color: var(--accent);
}
</style>
