<script setup lang="ts">
import { Check, ChevronDown, Copy, FileSearch, Radio, Server } from '@lucide/vue';
import { computed, type Component } from 'vue';
import { judgedSettings } from '../../../shared/blocks/systemAdviceBlocks';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import { SYSTEMS } from '../../../shared/systems';
import type { SystemSetting } from '../../../shared/systems/system';
import { whyNotRunnable } from '../../../shared/systems/timingLimits';
import { CHECK_TRIALS, useAdvisorStore } from '../../state/advisor/advisorStore';
import { membersRemark } from '../../state/advisor/triedOnLive';
import { useToastStore } from '../../state/view/toastStore';
import { useViewStore } from '../../state/view/viewStore';
import MenuItem from '../../widgets/ui/MenuItem.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import UiMenu from '../../widgets/ui/UiMenu.vue';
import { useCopying } from '../../widgets/ui/useCopying';

/** The next step after an advice as one button, and a menu that tests each setting on real nodes. */
const props = defineProps<{ advice: SystemAdvice }>();
const advisor = useAdvisorStore();
const view = useViewStore();
const { copied, copy } = useCopying();
const toasts = useToastStore();

interface Step {
  readonly title: string;
  readonly about: string;
  readonly icon: Component;
  /** Why the step cannot be taken now, or null. */
  readonly blocked: string | null;
  readonly run: () => unknown;
}

const tryLive = (setting: SystemSetting): Step => ({
  title: 'Try it live',
  about:
    'Replaces the settings on Live with this timing and the environment: nodes, network, disk and stalls.',
  icon: Radio,
  blocked: whyNotRunnable(setting.timing) ?? advisor.blocked,
  run: () => advisor.tryLive(setting),
});

function measureMembers({ system, request }: SystemAdvice, setting: SystemSetting): Step[] {
  const members = advisor.membersWith(system, setting);
  if (members === null) return [];
  const { name } = SYSTEMS[system];
  const about = [
    `Replaces the live cluster with real ${name}, and crashes its leader ${CHECK_TRIALS} times.`,
    membersRemark(members, request) ?? [],
  ]
    .flat()
    .join(' ');
  const run = () => advisor.measureMembers(members);
  const blocked = whyNotRunnable(setting.timing) ?? advisor.blocked;
  return [{ title: `Measure on ${name}`, about, icon: Server, blocked, run }];
}

const main = computed((): Step => {
  const { change, verdict, present, description } = props.advice;
  const first = change[0]?.setting.text;
  if (first !== undefined) {
    const what = change.length === 1 ? 'the new settings' : `step 1 of ${change.length}`;
    return {
      title: `${copied.value === first ? 'Copied' : 'Copy'} ${what}`,
      about: `For ${description.place}. Rollout, below, says how to apply the change.`,
      icon: copied.value === first ? Check : Copy,
      blocked: null,
      run: () => copy(first),
    };
  }
  if (['keep', 'adjust', 'relax-goals'].includes(verdict)) return tryLive(present.setting);
  const about = 'Opens Diagnose, which finds the cause of each election in your logs.';
  const run = () => (view.screen = 'diagnose');
  return { title: 'Diagnose your logs', about, icon: FileSearch, blocked: null, run };
});

const groups = computed(() =>
  judgedSettings(props.advice)
    .toReversed()
    .map(({ title, judged: { setting } }) => ({
      title,
      steps: [tryLive(setting), ...measureMembers(props.advice, setting)],
    })),
);

function take({ blocked, run }: Step): void {
  if (blocked === null) run();
  else toasts.problem(blocked);
}
</script>

<template>
  <div class="actions">
    <!-- The key keeps a held click from reaching a button that now does something else. -->
    <UiButton
      :key="main.about"
      :icon="main.icon"
      look="primary"
      :tip="main.about"
      :blocked="main.blocked"
      @click="take(main)"
    >
      {{ main.title }}
    </UiButton>
    <UiMenu width="340px">
      <template #trigger>
        <button type="button" class="button quiet">Test <ChevronDown :size="14" aria-hidden="true" /></button>
      </template>
      <div
        v-for="{ title, steps } in groups"
        :key="title"
        class="menu-choices"
        role="group"
        :aria-label="title"
      >
        <p class="menu-label" aria-hidden="true">{{ title }}</p>
        <MenuItem
          v-for="step in steps"
          :key="step.title"
          :icon="step.icon"
          :disabled="step.blocked !== null"
          @select="take(step)"
        >
          <span class="grow">
            {{ step.title }} <span class="menu-about">{{ step.blocked ?? step.about }}</span>
          </span>
        </MenuItem>
      </div>
    </UiMenu>
  </div>
</template>

<style scoped>
.actions {
  display: flex;
  gap: 4px;
}
</style>
