<script setup lang="ts">
import { CircleCheck, CircleHelp, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import {
  adviceOnDifference,
  type Agreement,
  type RunAgreement,
  type Verdict,
} from '../../../shared/predict/agreement';
import { machineFacts } from '../../../shared/delays/machineDelays';
import { count, duration } from '../../basics/format';
import UiTip from '../ui/UiTip.vue';

/** Whether a run's clean trials agree with the model, in one line. The figures are in the tooltip. */
const props = defineProps<{ agreement: RunAgreement }>();

const ICONS: Readonly<Record<Verdict, typeof CircleCheck>> = {
  agrees: CircleCheck,
  differs: TriangleAlert,
  'too-few': CircleHelp,
};
/** Clean trials, if there are any. */
const shown = computed(() =>
  props.agreement.clean.trials > 0 ? props.agreement.clean : props.agreement.all,
);
const rows = computed(() => {
  const all = rowsOf(shown.value);
  if (all.some(({ verdict }) => verdict !== 'too-few'))
    return all.map((row) => ({ ...row, words: row.inBrief }));
  const which = shown.value.trials < props.agreement.all.trials ? 'clean trials' : 'trials';
  return [{ what: `Too few ${which}`, verdict: 'too-few', words: 'to compare' } as const];
});
const advice = computed(() => adviceOnDifference(props.agreement));
const tip = computed(() => {
  const { all, clean, machine, predicted } = props.agreement;
  const inFull = (agreement: Agreement) => rowsOf(agreement).map(({ what, words }) => `${what} ${words}`);
  const rest = inFull(all);
  const clipped = ` ${inFull(shown.value).join('; ')}.`;
  const todo = advice.value === null ? '' : ` ${advice.value}`;
  const trials =
    clean.trials === all.trials
      ? 'All trials are clean.'
      : `These are the ${count(shown.value.trials)} clean trials; all ${count(all.trials)}: ${rest.join('; ')}.`;
  const measured = machineFacts(machine).map(([what, ms]) => `${what} ${duration(ms)}`);
  const machineTold = measured.length === 0 ? '' : ` on a machine like this one (${measured.join(', ')})`;
  return `${trials}${clipped}${todo} Compared with ${count(predicted.elections)} simulated elections${machineTold}. Differences are measured minus predicted. One counts only if its whole confidence interval is beyond the tolerance.`;
});

function rowsOf({ verdict, downtimeInWords, splitVoteRate, splitVotesInWords }: Agreement) {
  return [
    {
      what: 'Downtime',
      verdict,
      words: downtimeInWords,
      inBrief: { agrees: 'agrees', differs: 'differs', 'too-few': 'needs more trials' }[verdict],
    },
    {
      what: 'Split votes',
      verdict: splitVoteRate.verdict,
      words: splitVotesInWords,
      inBrief: { agrees: 'agree', differs: 'differ', 'too-few': 'need more trials' }[splitVoteRate.verdict],
    },
  ];
}
</script>

<template>
  <UiTip :text="tip" side="left">
    <ul class="agreement selectable" tabindex="0" aria-label="Measured against predicted">
      <li v-for="row in rows" :key="row.what" :class="row.verdict">
        <component :is="ICONS[row.verdict]" :size="13" aria-hidden="true" />
        <span><strong>{{ row.what }}</strong> {{ row.words }}</span>
      </li>
    </ul>
  </UiTip>
</template>

<style scoped>
.agreement {
  display: flex;
  flex-wrap: wrap;
  gap: 3px 14px;
  font-size: 11px;
  line-height: 1.35;
}

li {
  display: flex;
  gap: 6px;
  color: var(--text-soft);
}

li svg {
  flex: none;
  margin-top: 1px;
  color: var(--text-faint);
}

li strong {
  color: var(--text);
  font-weight: 560;
}

.agrees svg {
  color: var(--good);
}

.differs svg {
  color: var(--warn);
}
</style>
