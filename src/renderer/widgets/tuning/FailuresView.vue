<script setup lang="ts">
import { computed, onUnmounted } from 'vue';
import type { Value } from '../../../shared/blocks/blocks';
import { perform } from '../../actions/action';
import { failureActions } from '../../actions/failureActions';
import { share } from '../../basics/share';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useFailuresStore } from '../../state/subject/failuresStore';
import { useRangesStore } from '../../state/subject/rangesStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import BlockValue from '../blocks/BlockValue.vue';
import UiTip from '../ui/UiTip.vue';
import { briefOutcome } from './failureCells';

/** The table of failures for the current range. A column's heading applies its options, and a row's name plays it. */
const failures = useFailuresStore();
const tuning = useTuningStore();
const ranges = useRangesStore();
const measurement = useMeasurementStore();
const actions = failureActions();

failures.isShown = true;
onUnmounted(() => (failures.isShown = false));

type Design = (typeof failures.designs)[number];
const NO_RESULT = 'no result';
const PENDING: Value = { text: '…', tone: 'soft' };

function outcomeOf(cell: Design['cells'][number]): Value {
  const [summary, refusal] = [failures.summaryOf(cell), failures.refusalOf(cell)];
  if (summary !== undefined) return briefOutcome(summary);
  return refusal === null ? PENDING : { text: NO_RESULT, tone: 'soft', tip: refusal };
}

/** Each frame renews the cluster from which these reasons follow, but few change them. */
const blocked = computed<Record<string, string | null>>((last) =>
  share(last, Object.fromEntries(actions.map((action) => [action.id, action.blocked()]))),
);
const columns = computed(() => failures.designs.map(({ cells }) => cells.map(outcomeOf)));
const rows = computed(() =>
  actions
    .filter(({ id }) => failures.failures.some((name) => name === id))
    .map((action, row) => ({ action, outcomes: columns.value.map((column) => column[row] ?? PENDING) })),
);
const key = computed(() => {
  const outcomes = columns.value.flat();
  if (measurement.running && outcomes.includes(PENDING)) return 'Nothing is simulated during a measurement.';
  if (outcomes.every(({ text }) => text === NO_RESULT)) return outcomes[0]?.tip;
  const worse = outcomes.some(({ detail }) => detail) ? ' *Some trials were worse.' : '';
  return `Simulated. A time is the median downtime for clients.${worse}`;
});

function apply({ options, isCurrent }: Design): void {
  if (!isCurrent) void ranges.select({ ...tuning.healthy.settings, ...options }, null);
}
</script>

<template>
  <div class="failures-view flex-column small">
    <p v-if="failures.whyNone !== null" class="none soft selectable">{{ failures.whyNone }}</p>
    <template v-else>
      <div class="frame">
        <table aria-label="Failures, as clients see them">
          <thead>
            <tr>
              <th scope="col" class="faint">failure</th>
              <th
                v-for="design in failures.designs"
                :key="design.label"
                scope="col"
                :class="{ current: design.isCurrent }"
              >
                <UiTip
                  :text="`${design.isCurrent ? 'The cluster runs' : 'Click to run the cluster'} with ${design.phrase}.`"
                  side="top"
                >
                  <button type="button" :aria-pressed="design.isCurrent" @click="apply(design)">
                    {{ design.label }}
                  </button>
                </UiTip>
              </th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="{ action, outcomes } in rows" :key="action.id">
              <th scope="row">
                <UiTip
                  :text="`${action.about} ${blocked[action.id] ?? 'Click to play it on the ring.'}`"
                  side="left"
                >
                  <button type="button" :aria-disabled="blocked[action.id] !== null" @click="perform(action)">
                    {{ action.title }}
                  </button>
                </UiTip>
              </th>
              <td
                v-for="(value, at) in outcomes"
                :key="at"
                :class="{ current: failures.designs[at]?.isCurrent }"
              >
                <UiTip :text="value.tip ?? ''" side="top">
                  <span :tabindex="value.tip ? 0 : undefined"
                    ><BlockValue :value="{ ...value, tip: '' }"
                  /></span>
                </UiTip>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
      <p class="faint selectable">{{ key }}</p>
    </template>
  </div>
</template>

<style scoped>
.failures-view {
  min-height: 0;
  container-type: size;
}

.none {
  margin: auto;
  text-align: center;
}

.frame {
  flex: 1;
  overflow: auto;
}

table {
  width: 100%;
  height: 100%;
  max-height: 32em;
  table-layout: fixed;
}

th,
td {
  padding: 0 4px;
  font-weight: 450;
  text-align: left;
  white-space: nowrap;
}

thead th {
  position: sticky;
  top: 0;
  background: var(--surface);
  box-shadow: inset 0 -1px var(--line);
}

thead th:first-child {
  width: 9.8em;
}

table .current {
  background: var(--accent-soft);
}

td :deep(small) {
  margin-left: -0.3em;
}

button {
  outline-offset: -1px;
}

button:not([aria-pressed='true'], [aria-disabled='true']) {
  color: var(--accent);

  &:hover {
    text-decoration: underline;
  }
}

button[aria-pressed='true'] {
  font-weight: 620;
}

@container (width < 480px) {
  table {
    table-layout: auto;
  }

  th,
  td {
    padding: 0 2px;
  }

  /* The tick alone stands for "unaffected". */
  td :deep(.good) {
    display: block;
    width: 1.4em;
    overflow: hidden;
  }
}
</style>
