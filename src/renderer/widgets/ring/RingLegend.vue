<script setup lang="ts">
import UiTip from '../ui/UiTip.vue';
</script>

<template>
  <UiTip
    text="Each shape is a real datagram in its sender’s colour. It is shown for at least 250 ms, although delivery on loopback takes about 0.05 ms. A cross marks a rejection or a lost datagram."
  >
    <ul class="legend" tabindex="0" aria-label="Message legend">
      <li>
        <svg viewBox="-6 -6 12 12" aria-hidden="true"><circle class="fill" r="3.6" /></svg>heartbeat
      </li>
      <li>
        <svg viewBox="-6 -6 12 12" aria-hidden="true">
          <rect class="fill" x="-3.7" y="-3.7" width="7.4" height="7.4" /></svg
        >entries
      </li>
      <li>
        <svg viewBox="-6 -6 12 12" aria-hidden="true"><path class="fill" d="M0-5 5 0 0 5-5 0Z" /></svg>vote
        request
      </li>
      <li>
        <svg viewBox="-6 -6 12 12" aria-hidden="true"><circle class="line" r="3.3" /></svg>reply
      </li>
      <li>
        <svg viewBox="-6 -6 12 12" aria-hidden="true"><path class="line" d="M0-4.5 4.5 0 0 4.5-4.5 0Z" /></svg
        >granted
      </li>
      <li>
        <svg viewBox="-6 -6 12 12" aria-hidden="true"><path class="line" d="M-4-4 4 4M4-4-4 4" /></svg
        >refused, or lost (red)
      </li>
      <li>
        <svg viewBox="-6 -6 12 12" aria-hidden="true">
          <rect class="line" x="-4.8" y="-4.8" width="9.6" height="9.6" />
          <rect class="fill" x="-2.2" y="-2.2" width="4.4" height="4.4" /></svg
        >snapshot
      </li>
    </ul>
  </UiTip>
</template>

<style scoped>
/* In a short card, the legend scrolls before the ring shrinks. */
.legend {
  display: flex;
  flex-wrap: wrap;
  flex: 0 1000 auto;
  justify-content: center;
  gap: 0 12px;
  min-height: 1lh;
  padding: 0 8px;
  overflow: hidden auto;
  color: var(--text-faint);
  font-size: var(--size-small);
  line-height: 18px;
}

li {
  display: flex;
  align-items: center;
  gap: 4px;
}

svg {
  width: 12px;
  height: 12px;
}

.fill {
  fill: var(--text-soft);
}

.line {
  fill: none;
  stroke: var(--text-soft);
  stroke-width: 1.5;
}
</style>
