<script setup lang="ts">
import { Check, CircleHelp, LoaderCircle, LocateFixed, TriangleAlert, X } from '@lucide/vue';
import { computed } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import type { SentCommand } from '../../state/logs/clientStore';
import { useLogsStore } from '../../state/logs/logsStore';
import { detoursInWords, neededRetry, outcomeInWords } from '../../../shared/cluster/outcomeWords';
import UiButton from '../ui/UiButton.vue';

const props = defineProps<{ sent: SentCommand }>();
const logs = useLogsStore();

const ICONS = {
  committed: Check,
  read: Check,
  retried: TriangleAlert,
  refused: X,
  unknown: CircleHelp,
} as const;
const words = computed(() => {
  const { command, outcome, nodes } = props.sent;
  if (outcome === null) return null;
  if (typeof outcome === 'string') return { look: 'unknown' as const, headline: 'unknown', rest: outcome };
  const { word, rest } = outcomeInWords(command, { ...outcome, detours: [] }, nodes);
  const detours = detoursInWords(command.operation, outcome);
  return neededRetry(outcome)
    ? { look: 'retried' as const, headline: detours.join(' · '), rest: `· on retry, ${word} ${rest}` }
    : { look: word, headline: [...detours, word].join(' · '), rest };
});
const asked = computed(() => {
  const { through } = props.sent.command;
  return through === null ? 'the leader' : nodeLetter(through);
});
const index = computed(() => {
  const { command, outcome } = props.sent;
  // Reads create no log entry.
  if (outcome === null || typeof outcome === 'string' || command.operation.type === 'get') return null;
  return outcome.status === 'committed' ? outcome.index : null;
});
</script>

<template>
  <p class="answer flex-row" :title="words ? `${words.headline} ${words.rest}` : undefined">
    <template v-if="words === null">
      <LoaderCircle class="faint" :size="13" aria-hidden="true" />
      <span class="rest soft selectable">sent to {{ asked }}, no response yet</span>
    </template>
    <template v-else>
      <component
        :is="ICONS[words.look]"
        :class="words.look"
        :size="14"
        :stroke-width="2.3"
        aria-hidden="true"
      />
      <span class="rest soft selectable">
        <strong :class="words.look">{{ words.headline }}</strong> {{ words.rest }}
      </span>
      <UiButton
        v-if="index !== null"
        :icon="LocateFixed"
        look="quiet"
        :aria-label="`Go to entry ${index}`"
        :title="`Go to entry ${index}`"
        @click="logs.goTo(index)"
      />
    </template>
  </p>
</template>

<style scoped>
.answer {
  gap: 5px;
  min-width: 0;
  font-size: var(--size-small);
}

.rest {
  display: -webkit-box;
  overflow: hidden;
  line-height: 1.15;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}

.committed,
.read {
  color: var(--good);
}

.refused {
  color: var(--bad);
}

.retried,
.unknown {
  color: var(--warn);
}

.answer :deep(.button) {
  width: 20px;
  height: 20px;
}
</style>
