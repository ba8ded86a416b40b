<script setup lang="ts">
import { Check, LoaderCircle, Pause, Play, RotateCcw, X } from '@lucide/vue';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import type { ScenarioProgress } from '../../../shared/scenario/progress';
import { useActions } from '../../actions/useActions';
import ActionButton from '../ui/ActionButton.vue';
import UiTip from '../ui/UiTip.vue';
import { useScenarioStore } from '../../state/scenario/scenarioStore';

/** The open scenario's steps: what was done, why, and whether all was as expected. */
const props = defineProps<{ progress: ScenarioProgress }>();
const scenarios = useScenarioStore();
const actions = useActions();
const steps = useTemplateRef<HTMLElement[]>('steps');

/** The step whose details are shown; null: the latest. */
const chosen = ref<number | null>(null);
const shown = computed(() => chosen.value ?? scenarios.latest);
const done = computed(() => props.progress.steps.filter(({ state }) => state === 'held').length);
const verdict = computed(() => {
  const { verdict: is, steps: all } = props.progress;
  if (is === 'held')
    return all.length === 1 ? 'The step went as expected.' : `All ${all.length} steps went as expected.`;
  return is === 'failed' ? 'This did not go as expected.' : null;
});

watch(
  () => scenarios.latest,
  () => (chosen.value = null),
);
/** Its details come one after another, and the verdict takes some of their room. */
watch(
  () => [shown.value, props.progress],
  async () => {
    await nextTick();
    steps.value?.[shown.value]?.scrollIntoView({ block: 'nearest' });
  },
);
</script>

<template>
  <header>
    <h2>{{ progress.name }}</h2>
    <UiTip text="From the beginning, on a new cluster.">
      <button
        type="button"
        class="button quiet icon-only"
        aria-label="From the beginning"
        :disabled="scenarios.opening || scenarios.latest < 0"
        @click="scenarios.repeat()"
      >
        <RotateCcw :size="13" aria-hidden="true" />
      </button>
    </UiTip>
    <span class="faint count">{{ done }} of {{ progress.steps.length }}</span>
    <p class="soft">{{ progress.about }}</p>
  </header>
  <ol>
    <li
      v-for="(step, i) in progress.steps"
      :key="i"
      ref="steps"
      :class="[step.state, { shown: i === shown }]"
    >
      <span class="mark">
        <Check v-if="step.state === 'held'" :size="14" role="img" aria-label="As expected:" />
        <X v-else-if="step.state === 'failed'" :size="14" role="img" aria-label="Not as expected:" />
        <LoaderCircle
          v-else-if="step.state === 'running'"
          class="turning"
          :size="13"
          role="img"
          aria-label="Under way:"
        />
        <template v-else>{{ i + 1 }}</template>
      </span>
      <button
        type="button"
        class="say"
        :disabled="step.state === 'ahead'"
        :aria-expanded="i === shown"
        @click="chosen = i"
      >
        {{ step.say }}
      </button>
      <div v-if="i === shown" class="details selectable">
        <p v-if="step.done.length > 0" class="soft">{{ step.done.join(' · ') }}</p>
        <p v-if="step.problem !== null" class="wrong">{{ step.problem }}</p>
        <p v-if="step.state === 'held' && step.checks.length > 0">
          ✓ {{ step.checks.map(({ expected }) => expected).join(' · ') }}
        </p>
        <ul v-else>
          <li v-for="{ expected, found } in step.checks" :key="expected">
            <span :class="{ wrong: found !== null && step.state === 'failed' }">
              {{ found === null ? '✓' : step.state === 'running' ? '…' : '✕' }} {{ expected }}
            </span>
            <span v-if="found !== null && step.state === 'failed'" class="found">found: {{ found }}</span>
          </li>
        </ul>
      </div>
    </li>
  </ol>
  <footer>
    <p v-if="verdict !== null" class="verdict" :class="progress.verdict" role="status">{{ verdict }}</p>
    <ActionButton v-if="progress.verdict === null" :action="actions.nextStep" look="primary" bare />
    <button
      v-if="progress.verdict === null"
      type="button"
      class="button"
      :aria-pressed="scenarios.playing"
      @click="scenarios.play()"
    >
      <component :is="scenarios.playing ? Pause : Play" :size="14" aria-hidden="true" />{{
        scenarios.playing ? 'Pause' : 'Play'
      }}
    </button>
    <button
      v-else
      type="button"
      class="button primary"
      :disabled="scenarios.opening"
      @click="scenarios.repeat()"
    >
      <RotateCcw :size="14" aria-hidden="true" />Again
    </button>
    <button v-if="progress.verdict !== null" type="button" class="button" @click="scenarios.choose()">
      Others
    </button>
    <UiTip text="Back to the settings, and to a cluster like the one before.">
      <button type="button" class="button" @click="scenarios.leave()">Leave</button>
    </UiTip>
  </footer>
</template>

<style scoped>
header {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto auto;
  align-items: baseline;
  gap: 2px 4px;
  padding: 8px 14px 8px;
}

header .button {
  align-self: center;
}

header p {
  grid-column: 1 / -1;
}

.count {
  font-size: var(--size-small);
  line-height: 1.6;
}

ol {
  flex: 1;
  min-height: 0;
  padding: 0 6px;
  overflow-y: auto;
}

ol > li {
  display: grid;
  grid-template-columns: 22px minmax(0, 1fr);
  padding: 6px 8px;
  border-radius: 8px;
}

ol > li.shown {
  background: var(--accent-soft);
}

.mark {
  padding-top: 2px;
  color: var(--text-faint);
  font-size: var(--size-small);
}

.held .mark {
  color: var(--good);
}

.failed .mark,
.wrong {
  color: var(--bad);
}

.turning {
  animation: turn 1.1s linear infinite;
}

@keyframes turn {
  to {
    transform: rotate(1turn);
  }
}

.say {
  padding: 0;
  border: 0;
  background: none;
  font-weight: 540;
  text-align: left;
  cursor: pointer;
}

.say:disabled {
  color: var(--text-soft);
  font-weight: inherit;
  cursor: default;
}

.details {
  grid-column: 2;
  padding-top: 3px;
  font-size: var(--size-small);
  line-height: 1.45;
  overflow-wrap: anywhere;
}

.found {
  display: block;
  padding-left: 14px;
}

footer {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  padding: 10px 14px 12px;
}

.verdict {
  flex: 1 0 100%;
  font-weight: 560;
}

.verdict.held {
  color: var(--good);
}

.verdict.failed {
  color: var(--bad);
}
</style>
