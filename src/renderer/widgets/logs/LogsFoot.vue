<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, ref, useId, useTemplateRef } from 'vue';
import { drawLoop } from '../../basics/drawLoop';
import { count } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { vSelectOnFirstClick } from '../ui/selectOnFirstClick';
import UiButton from '../ui/UiButton.vue';
import { useLogsStore } from '../../state/logs/logsStore';
import { useFocus } from './useFocus';

const props = defineProps<{ whole: boolean }>();
const lab = useLabStore();
const store = useLogsStore();
const id = useId();

/** Text refresh interval, ms. Faster updates would be unreadable. */
const INTERVAL_MS = 200;
/** Commit rate at or above which the footer also shows the number of new entries per second. */
const MANY_PER_SECOND = 1;

const SIGNS = [
  { sign: 'committed', name: 'committed', about: 'as far as this node knows' },
  { sign: 'open', name: 'uncommitted', about: 'in the log, not known to be committed' },
  { sign: 'doomed', name: 'will be replaced', about: 'another entry is committed in its place' },
  { sign: 'commit', name: 'commit index', about: 'of this node' },
  {
    sign: 'match',
    name: 'matchIndex',
    about: 'entries that the leader knows this node has; the dot is nextIndex',
  },
  { sign: 'mine', name: 'yours', about: 'sent from this window' },
] as const;

const scrolls = computed(() => !props.whole || (store.logs?.lastIndex ?? 0) > store.columns);

const where = ref('');
function tell(): void {
  const { logs, columns } = store;
  if (logs === null || logs.lastIndex === 0) {
    where.value = '';
    return;
  }
  const first = store.first();
  const last = Math.min(logs.lastIndex, first + columns - 1);
  const perSecond = lab.view.cluster?.commitsPerSecond ?? 0;
  const parts = [
    `entries ${count(first)}–${count(last)}${last < logs.lastIndex ? ` of ${count(logs.lastIndex)}` : ''}`,
    ...(logs.reconstructed
      ? ['reconstructed; grey: unknown']
      : perSecond >= MANY_PER_SECOND
        ? [`${count(perSecond)} new per second`]
        : []),
  ];
  where.value = parts.join(' · ');
}
let stop: (() => void) | null = null;
onMounted(() => {
  stop = drawLoop.add({ intervalMs: INTERVAL_MS, draw: tell });
});
onBeforeUnmount(() => stop?.());

const wanted = ref('');
const field = useTemplateRef<HTMLInputElement>('field');
useFocus('goTo', field);
function goTo(): void {
  const index = Number(wanted.value.replace(/[\s,.'’]/g, ''));
  if (!Number.isInteger(index) || index < 1) return;
  store.goTo(Math.min(index, Math.max(1, store.logs?.lastIndex ?? 1)));
  wanted.value = '';
}
</script>

<template>
  <div class="foot toggles flex-row">
    <ul aria-label="Legend">
      <li v-for="{ sign, name, about } in SIGNS" :key="sign" class="flex-row" :title="about">
        <i :class="sign" aria-hidden="true"></i>{{ name }}
      </li>
      <li class="colour flex-row">colour: term</li>
    </ul>
    <template v-if="scrolls">
      <span>{{ where }}</span>
      <form @submit.prevent="goTo">
        <label class="unseen" :for="id">Go to entry</label>
        <span class="field">
          <input
            :id="id"
            ref="field"
            v-model="wanted"
            v-select-on-first-click
            inputmode="numeric"
            autocomplete="off"
            placeholder="go to entry"
          />
        </span>
      </form>
      <UiButton
        small
        tip="Keeps the newest entries in view (End)."
        :aria-pressed="store.following"
        @click="store.following ? store.stay() : store.follow()"
      >
        Follow newest
      </UiButton>
    </template>
  </div>
</template>

<style scoped>
.foot {
  gap: 10px;
  min-height: 24px;
  padding-top: 2px;
  color: var(--text-faint);
  font-size: var(--size-small);
  white-space: nowrap;
}

/* Legend items that do not fit wrap onto a hidden second line. */
ul {
  display: flex;
  flex: 1;
  flex-wrap: wrap;
  gap: 11px;
  min-width: 0;
  height: 15px;
  overflow: hidden;
}

li {
  gap: 5px;
  height: 15px;
}

i {
  width: 15px;
  height: 11px;
  border-radius: 3px;
  background: var(--term-1);
}

.open {
  border: 1px dashed var(--text-soft);
  background: repeating-linear-gradient(
    -45deg,
    var(--line-strong) 0 1px,
    color-mix(in srgb, var(--term-1) 40%, transparent) 1px 4px
  );
}

.doomed {
  border: 1.5px solid var(--bad);
  background: linear-gradient(var(--bad), var(--bad)) center / 8px 1px no-repeat;
}

.commit {
  width: 2px;
  height: 13px;
  border-radius: 0;
  background: var(--accent);
}

.match {
  height: 1.5px;
  border-radius: 0;
  background: var(--text-soft);
}

.mine {
  clip-path: polygon(100% 0, 100% 100%, 0 0);
  width: 9px;
  height: 9px;
  border-radius: 0;
  background: var(--accent);
}

.field {
  width: 78px;
  height: 22px;
}

:deep(.button.small-button) {
  height: 22px;
}

@media (forced-colors: active) {
  i {
    forced-color-adjust: none;
  }
}

@container logs (width < 600px) {
  .colour {
    display: none;
  }
}
</style>
