<script setup lang="ts">
import { computed } from 'vue';
import { capitalised } from '../../../shared/basics/format';
import { stating, type TraitKey } from '../../../shared/cluster/traits';
import { timeoutsOf } from '../../../shared/predict/timeouts';
import { enoughInWords, withoutTrait, type WithoutTraits } from '../../../shared/predict/unstatedTraits';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { useApplying } from '../../state/tuning/useApplying';
import { partsOf } from './rangeParts';

/** The verdict's sentence on the range that suffices without some traits. A click on a trait rules it out. */
const props = defineProps<{ enough: WithoutTraits }>();
const tuning = useTuningStore();
const verdicts = useVerdictStore();
const applying = useApplying();

const ending = computed(() => {
  const { advised } = verdicts.judgement;
  return enoughInWords(props.enough, advised && timeoutsOf(advised));
});

function ruleOut(trait: TraitKey): Promise<boolean> {
  return applying.applyUndoably(`Stated: your implementation runs ${withoutTrait(trait)}.`, {
    ...tuning.wanted,
    ...stating([trait], false),
  });
}
</script>

<template>
  <span>
    <template v-for="(trait, i) in enough.traits" :key="trait"
      >{{ i === 0 ? ' ' : ' and '
      }}<button type="button" class="link" title="State this for your implementation" @click="ruleOut(trait)">
        {{ i === 0 ? capitalised(withoutTrait(trait)) : withoutTrait(trait) }}
      </button></template
    >, <span v-for="(part, i) in partsOf(ending)" :key="i" :class="{ range: i % 2 }">{{ part }}</span>.
  </span>
</template>
