<script setup lang="ts">
import { Check, ChevronDown } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuGroup,
  DropdownMenuItem,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { medianOf } from '../../../shared/delays/delayTail';
import { delayInWords } from '../../../shared/delays/delayWords';
import { PRESETS, SYSTEM_PRESETS, type Preset } from '../../../shared/systems/presets';
import { percent } from '../../basics/format';
import { useToastStore } from '../../state/view/toastStore';
import { retuneBetween } from '../../state/cluster/draft';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { hasClients, loadInWords } from '../../../shared/cluster/load';

/** Known settings to start from, each with the sentence that says why. */
defineProps<{ disabled: boolean }>();

const GROUPS = [
  { name: 'Conditions', presets: PRESETS },
  { name: 'Systems as installed', presets: SYSTEM_PRESETS },
];
const tuning = useTuningStore();
const toasts = useToastStore();
const holds = (preset: Preset): boolean =>
  retuneBetween(tuning.settings, { ...tuning.settings, ...preset.change }) === null;

/** What a preset says nothing of, where the cluster has some of it. */
function leftBy({ change }: Preset): readonly string[] {
  const { latency, places, loss } = tuning.settings;
  return [
    ...(change.latency === undefined && medianOf(latency) > 0 ? [`link delay ${delayInWords(latency)}`] : []),
    ...(places ? ['places'] : []),
    ...(change.loss === undefined && loss > 0 ? [`loss ${percent(loss)}`] : []),
    ...(hasClients(tuning.settings) ? [`load ${loadInWords(tuning.settings)}`] : []),
  ];
}

async function apply(preset: Preset): Promise<void> {
  const left = leftBy(preset);
  const done = await tuning.change(preset.change);
  if (done && left.length > 0) toasts.done(`${preset.name} is set. Left as it was: ${left.join(', ')}.`);
}
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger class="button quiet small-button" :disabled="disabled">
      Presets <ChevronDown :size="13" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="floating menu presets" align="end" :side-offset="4" :collision-padding="8">
        <DropdownMenuGroup v-for="group in GROUPS" :key="group.name">
          <DropdownMenuLabel class="menu-label">{{ group.name }}</DropdownMenuLabel>
          <DropdownMenuItem
            v-for="preset in group.presets"
            :key="preset.id"
            class="menu-item preset"
            @select="apply(preset)"
          >
            <span class="grow">
              <strong>{{ preset.name }}</strong>
              <span class="range faint"
                >{{ preset.change.electionTimeoutMinMs }}–{{ preset.change.electionTimeoutMaxMs }} ms</span
              >
              <span class="about soft">{{ preset.about }}</span>
            </span>
            <Check v-if="holds(preset)" :size="15" aria-label="in use" />
          </DropdownMenuItem>
        </DropdownMenuGroup>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style scoped>
.presets {
  width: 330px;
}

.preset {
  align-items: flex-start;
  padding: 6px 8px;
}

strong {
  font-weight: 580;
}

.range {
  margin-left: 7px;
  font-size: 11.5px;
}

.about {
  display: block;
  font-size: 11.5px;
  line-height: 1.4;
}
</style>
