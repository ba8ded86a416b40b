<script setup lang="ts">
import { Info, TriangleAlert } from '@lucide/vue';
import type { Remark } from '../../../shared/cluster/remarks';
import UiTip from '../ui/UiTip.vue';

/** One line with the gist of a card's first remark. Its tooltip and the enlarged card have all remarks in full. */
defineProps<{ remarks: readonly Remark[] }>();
const enlarged = defineModel<boolean>('enlarged', { required: true });

const ICONS = { warning: TriangleAlert, note: Info };
</script>

<template>
  <div class="remarks small">
    <UiTip v-if="!enlarged && remarks[0]" :text="remarks.map(({ text }) => text).join(' ')" side="right">
      <button type="button" class="remark brief" :class="remarks[0].level" @click="enlarged = true">
        <component :is="ICONS[remarks[0].level]" :size="14" aria-hidden="true" />
        <span>{{ remarks[0].brief }}</span>
        <span v-if="remarks.length > 1" class="others">+{{ remarks.length - 1 }}</span>
      </button>
    </UiTip>
    <div class="selectable" :class="{ unseen: !enlarged }" aria-live="polite">
      <p v-for="{ level, text } in remarks" :key="text" class="remark" :class="level">
        <component :is="ICONS[level]" :size="14" aria-hidden="true" />{{ text }}
      </p>
    </div>
  </div>
</template>

<style scoped>
.remarks {
  position: relative;
  flex: none;
  line-height: 18px;
}

.unseen {
  top: 0;
}

.remark {
  display: flex;
  gap: 5px;
}

.remark svg {
  flex: none;
  margin-top: 2px;
}

p.remark {
  margin-block: 4px;
}

.brief {
  outline-offset: -1px;
  white-space: nowrap;
}

.brief > span:first-of-type {
  text-decoration: underline dotted;
  text-underline-offset: 3px;
}

.others {
  color: var(--accent);
  font-weight: 560;
}

.warning {
  color: var(--warn);
}

.note {
  color: var(--text-soft);
}
</style>
