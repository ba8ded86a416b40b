<script setup lang="ts">
import { CircleCheck, CircleHelp, CircleX } from '@lucide/vue';
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import { computed } from 'vue';
import type { Advice } from '../../../shared/predict/advice';
import { count, duration, threeDigits } from '../../basics/format';
import UiTip from '../../widgets/ui/UiTip.vue';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import LeaderTable from './LeaderTable.vue';
import LiveButtons from './LiveButtons.vue';
import LiveCheck from './LiveCheck.vue';
import OtherGoals from './OtherGoals.vue';
import { goalRows, rangeInWords } from '../../state/advisor/outcome';

/** The recommended setting, its result for each goal, and the reasons. */
const props = defineProps<{ advice: Advice }>();
const advisor = useAdvisorStore();

const rows = computed(() => goalRows(props.advice.request, props.advice.recommended, props.advice.verified));
const VERDICTS = {
  holds: { icon: CircleCheck, name: 'passes' },
  fails: { icon: CircleX, name: 'fails' },
  unclear: { icon: CircleHelp, name: 'unclear' },
};
</script>

<template>
  <section class="card advice" aria-label="Recommendation" aria-live="polite">
    <p class="kicker" :class="{ missed: !advice.recommended.feasible }">
      <component :is="advice.recommended.feasible ? CircleCheck : CircleX" :size="15" aria-hidden="true" />{{
        advice.recommended.feasible ? 'Recommended' : 'No setting meets all goals. Closest match'
      }}
    </p>
    <div class="point">
      <p class="large selectable">
        {{ rangeInWords(advice.recommended) }}
        <span class="what">election timeout</span>
      </p>
      <p class="large selectable">
        {{ threeDigits(advice.recommended.heartbeatMs) }} ms
        <span class="what">heartbeat</span>
      </p>
      <p class="large selectable">
        {{ duration(advice.recommended.outlook.p50DowntimeMs) }}
        <span class="what">median downtime</span>
      </p>
      <p class="large selectable">
        {{ duration(advice.recommended.outlook.survivesPauseMs) }}
        <span class="what">leader pause tolerated</span>
      </p>
    </div>

    <table class="selectable">
      <thead>
        <tr>
          <th scope="col">goal</th>
          <th scope="col">predicted</th>
          <th scope="col">in {{ count(advice.verified.elections) }} crashes</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.name">
          <UiTip :text="row.about" side="left">
            <th scope="row">
              {{ row.label }} <span class="limit">{{ row.limit }}</span
              ><span class="what">{{ row.basis }}</span>
            </th>
          </UiTip>
          <td :class="row.met ? 'met' : 'missed'">
            <strong>{{ row.predicted }}</strong>
            <component :is="row.met ? CircleCheck : CircleX" :size="13" aria-hidden="true" />
            <span class="word">{{ row.met ? 'met' : 'missed' }}</span>
          </td>
          <td v-if="row.verdict" :class="row.verdict">
            {{ row.checked }}
            <component :is="VERDICTS[row.verdict].icon" :size="13" aria-hidden="true" />
            <span class="word">{{ VERDICTS[row.verdict].name }}</span>
          </td>
          <td v-else class="faint">{{ row.name === 'spuriousPerDay' ? 'calculated' : '' }}</td>
        </tr>
      </tbody>
    </table>
    <LiveCheck :of="advisor.liveCheck(advice.timing)" :request="advice.request" />

    <LeaderTable v-if="advice.leaders.length > 0" :leaders="advice.leaders" />

    <ul class="why selectable">
      <li v-for="sentence in advice.why" :key="sentence">{{ sentence }}</li>
    </ul>

    <OtherGoals :advice="advice" />

    <div class="actions">
      <LiveButtons :timing="advice.timing" />
      <span class="space"></span>
      <PopoverRoot>
        <PopoverTrigger class="button quiet small-button">
          <CircleHelp :size="13" aria-hidden="true" />Assumptions
        </PopoverTrigger>
        <PopoverPortal>
          <PopoverContent
            class="floating"
            side="top"
            align="end"
            :side-offset="6"
            :collision-padding="8"
            aria-label="Assumptions"
          >
            <div class="assumptions selectable">
              <p v-for="assumption in advice.assumptions" :key="assumption">{{ assumption }}</p>
            </div>
          </PopoverContent>
        </PopoverPortal>
      </PopoverRoot>
    </div>
  </section>
</template>

<style scoped src="./verdicts.css"></style>
<style scoped>
.advice {
  container: advice / inline-size;
  display: flex;
  flex-direction: column;
  gap: clamp(7px, 1.2vh, 12px);
  padding: 12px 16px 13px;
  overflow-y: auto;
}

.kicker {
  display: flex;
  align-items: center;
  gap: 6px;
  color: var(--good);
  font-weight: 560;
}

.kicker.missed {
  color: var(--bad);
}

.point {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 30px;
}

.large {
  font-size: clamp(22px, 2.1vw, 30px);
  font-weight: 600;
  letter-spacing: -0.02em;
  line-height: 1.15;
}

.what {
  display: block;
  color: var(--text-faint);
  font-size: var(--size-small);
  font-weight: 400;
  letter-spacing: 0;
  white-space: normal;
}

table {
  width: 100%;
}

th,
td {
  padding: 4px 0 4px 10px;
  border-top: 1px solid var(--line);
  text-align: left;
  white-space: nowrap;
}

th:first-child {
  padding-left: 0;
  font-weight: 480;
}

thead th {
  border-top: 0;
  color: var(--text-faint);
  font-size: var(--size-small);
  font-weight: 400;
}

td svg {
  margin: 0 3px -2px 7px;
}

.limit {
  margin-left: 4px;
  color: var(--text-faint);
  font-size: var(--size-small);
  font-weight: 400;
}

@media (max-width: 1200px) {
  .large {
    font-size: 19px;
  }

  .point {
    gap: 4px 18px;
  }

  th,
  td {
    padding-left: 5px;
  }

  th:first-child {
    white-space: normal;
  }

  .limit {
    display: block;
    margin-left: 0;
  }

  td svg {
    margin: 0 0 -2px 5px;
  }
}

/* A met goal has a sign alone; a missed one has words, too. */
@container advice (width < 520px) {
  .met .word,
  .holds .word {
    display: none;
  }
}

.why {
  display: grid;
  gap: 3px;
  color: var(--text-soft);
  line-height: 1.45;
}

.why li:first-child {
  color: var(--text);
}

/* What can be done with it is in view, however much there is to tell. */
.actions {
  position: sticky;
  bottom: -13px;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 8px;
  margin: auto -16px -13px;
  padding: 5px 16px 13px;
  background: var(--surface);
}

.assumptions {
  display: grid;
  gap: 6px;
  max-width: 380px;
  padding: 12px 14px;
  color: var(--text-soft);
}

.space {
  flex: 1;
}

@media (max-width: 1200px) {
  .actions {
    padding-right: 8px;
  }

  .space,
  .actions .quiet svg {
    display: none;
  }

  .actions .quiet {
    margin-left: auto;
    padding: 0 4px;
  }
}
</style>
