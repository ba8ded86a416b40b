<script setup lang="ts">
import { Check, ChevronDown, Copy, FileSearch, FlaskConical, Radio, Server } from '@lucide/vue';
import { computed, type Component } from 'vue';
import { judgedSettings } from '../../../shared/blocks/adviceBlocks';
import type { Timing } from '../../../shared/cluster/settings';
import type { Advice } from '../../../shared/predict/advice';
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
import { useCurrentAdvice } from './useCurrentAdvice';

/** The next step after an advice as one button, and a menu that tests each setting on real nodes. */
const props = defineProps<{ advice: Advice | SystemAdvice }>();
const advisor = useAdvisorStore();
const view = useViewStore();
const { copied, copy } = useCopying();
const toasts = useToastStore();
const { waiting, whenCurrent } = useCurrentAdvice();

type Which = 'present' | 'advised';

interface Step {
  /** Identifies the step across advice for different inputs. */
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly icon: Component;
  /** Why the step cannot be taken now, or null. */
  readonly blocked: string | null;
  readonly run: () => unknown;
}

const tryLive = (timing: Timing, of: Which): Step => ({
  id: `try ${of}`,
  title: 'Try it live',
  about: 'Gives the live cluster this timing and the environment: nodes, network, disk, stalls and load.',
  icon: Radio,
  blocked: whyNotRunnable(timing) ?? advisor.blocked,
  run: () => advisor.tryLive(timing),
});

const measureLive = (timing: Timing, of: Which): Step => ({
  id: `measure ${of}`,
  title: `Measure ${advisor.nextTrials(timing)} crashes`,
  about: 'Times the failovers of the built-in nodes, with the environment’s writes and client load.',
  icon: FlaskConical,
  blocked: whyNotRunnable(timing) ?? advisor.uncheckable,
  run: () => advisor.measureLive(timing),
});

function measureMembers({ system, request }: SystemAdvice, setting: SystemSetting, of: Which): Step[] {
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
  return [{ id: `members ${of}`, title: `Measure on ${name}`, about, icon: Server, blocked, run }];
}

const main = computed((): Step => {
  const { advice } = props;
  if (!('verdict' in advice)) return tryLive(advice.timing, 'advised');
  const { change, verdict, present, description } = advice;
  const first = change[0]?.setting.text;
  if (first !== undefined) {
    const what = change.length === 1 ? 'the new settings' : `step 1 of ${change.length}`;
    return {
      id: 'copy',
      title: `${copied.value === first ? 'Copied' : 'Copy'} ${what}`,
      about: `For ${description.place}. Rollout, below, says how to apply the change.`,
      icon: copied.value === first ? Check : Copy,
      blocked: null,
      run: () => copy(first),
    };
  }
  if (['keep', 'adjust', 'relax-goals'].includes(verdict)) return tryLive(present.setting.timing, 'present');
  const about = 'Opens Diagnose, which finds the cause of each election in your logs.';
  const run = () => (view.screen = 'diagnose');
  return { id: 'diagnose', title: 'Diagnose your logs', about, icon: FileSearch, blocked: null, run };
});

const groups = computed(() => {
  const { advice } = props;
  if (!('verdict' in advice))
    return [{ title: 'Recommended', steps: [measureLive(advice.timing, 'advised')] }];
  return judgedSettings(advice)
    .toReversed()
    .map(({ title, judged }) => {
      const { setting } = judged;
      const of = judged === advice.present ? 'present' : 'advised';
      const steps = [tryLive(setting.timing, of), measureLive(setting.timing, of)];
      return { title, steps: [...steps, ...measureMembers(advice, setting, of)] };
    });
});

/** Takes a step of the advice for the present inputs, which may not be the advice on screen yet. */
function take({ id, title }: Step): void {
  void whenCurrent(() => {
    const step = [main.value, ...groups.value.flatMap(({ steps }) => steps)].find((one) => one.id === id);
    if (step === undefined) toasts.problem(`The advice has changed, and no longer offers “${title}”.`);
    else if (step.blocked === null) step.run();
    else toasts.problem(step.blocked);
  });
}
</script>

<template>
  <div class="actions">
    <UiButton :icon="main.icon" look="primary" :tip="main.about" :blocked="main.blocked" @click="take(main)">
      {{ waiting === null ? main.title : 'Waiting for the advice…' }}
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
