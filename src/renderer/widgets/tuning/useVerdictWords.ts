import { computed } from 'vue';
import { withTraits } from '../../../shared/cluster/traits';
import { areRivals } from '../../../shared/pools/design';
import { changeFrom } from '../../../shared/pools/designNames';
import type { VerdictWords } from '../../../shared/verdict/verdictWords';
import { inSeries, rangeInWords } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { liveWords, tooFewInWords } from '../../state/subject/liveWords';
import { useTableStore } from '../../state/subject/tableStore';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** Provides the text of the comparison card: its one verdict, and the warnings and notes under its table. */
export function useVerdictWords() {
  const table = useTableStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const verdicts = useVerdictStore();

  function whileMeasuring(): VerdictWords {
    const [own, ...others] = measurement.compared ?? [];
    if (own === undefined)
      return {
        headline: `Measuring ${rangeInWords(tuning.settings)}`,
        why: tuning.faults === null ? '' : `With ${tuning.faults}. The table stays without faults.`,
      };
    const rivals = others.filter((design) => areRivals(design, own));
    const names = inSeries(
      rivals.map((design) => changeFrom(own, design)),
      'or',
    );
    const isHardware = others.some((design) => !areRivals(withTraits(design, own), own));
    const sentences = [
      rivals.length > 0 &&
        `If ${names} is clearly ${rivals.length > 1 ? 'best' : 'better'}, it will be applied.`,
      rivals.length < others.length &&
        `The ${isHardware ? 'hardware' : 'implementation'} will stay as it is.`,
    ];
    return { headline: `Comparing ${others.length + 1} designs`, why: sentences.filter(Boolean).join(' ') };
  }

  const words = computed(() =>
    measurement.running ? null : liveWords(verdicts.evidence, verdicts.judgement, table.rows),
  );

  return {
    verdict: computed((): VerdictWords => words.value?.verdict ?? whileMeasuring()),
    invitesGoal: computed(() => words.value?.invitesGoal === true),
    namesOffers: computed(() => words.value?.namesOffers === true),
    withoutTraits: computed(() => words.value?.withoutTraits ?? null),
    warning: computed(() => [...(words.value?.warnings ?? []), tooFewInWords(table.rows)].join(' ').trim()),
    note: computed(() => words.value?.note ?? ''),
  };
}
