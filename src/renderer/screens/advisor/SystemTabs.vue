<script setup lang="ts">
import { Check, Copy } from '@lucide/vue';
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui';
import { ref } from 'vue';
import type { Advice, SystemAdvice } from '../../../shared/predict/advice';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { useToastStore } from '../../state/view/toastStore';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import LiveButtons from './LiveButtons.vue';
import LiveCheck from './LiveCheck.vue';
import MeasureMembers from './MeasureMembers.vue';
import PresentKeys from './PresentKeys.vue';
import SettingOutcome from './SettingOutcome.vue';

/** The best keys for each system and their result, beside the present ones. */
defineProps<{ advice: Advice }>();
const advisor = useAdvisorStore();
const toasts = useToastStore();
const chosen = ref<SystemId>('etcd');
const copied = ref<SystemId | null>(null);

async function copy({ system, advised }: SystemAdvice): Promise<void> {
  try {
    await navigator.clipboard.writeText(advised.setting.text);
    copied.value = system;
  } catch {
    toasts.problem('This window may not write to the clipboard: select the text and copy it by hand.');
  }
}
</script>

<template>
  <TabsRoot v-model="chosen" class="card systems" activation-mode="automatic">
    <TabsList class="tabs" aria-label="Systems">
      <TabsTrigger v-for="{ system } in advice.systems" :key="system" class="tab" :value="system">
        {{ SYSTEMS[system].name }}
      </TabsTrigger>
    </TabsList>
    <TabsContent v-for="one in advice.systems" :key="one.system" :value="one.system" class="content">
      <div>
        <div class="place faint">
          For {{ SYSTEMS[one.system].place }}
          <button type="button" class="button small-button" @click="copy(one)">
            <component :is="copied === one.system ? Check : Copy" :size="13" aria-hidden="true" />{{
              copied === one.system ? 'Copied' : 'Copy'
            }}
          </button>
        </div>
        <pre class="selectable">{{ one.advised.setting.text }}</pre>
        <SettingOutcome :point="one.advised.point" :goal="advice.request.goal" />
        <div class="live">
          <LiveButtons :timing="one.advised.setting.timing" small />
          <MeasureMembers :system="one.system" :setting="one.advised.setting" />
        </div>
        <LiveCheck :of="advisor.liveCheck(one.advised.setting.timing)" :request="advice.request" />
        <LiveCheck :of="advisor.membersCheck(one.system, one.advised.setting)" :request="advice.request" />
      </div>
      <PresentKeys v-if="SYSTEMS[one.system].needs !== null" :of="one" :goal="advice.request.goal" />
      <ul class="notes selectable">
        <li>{{ SYSTEMS[one.system].about }}</li>
        <li v-for="note in SYSTEMS[one.system].notes" :key="note">{{ note }}</li>
        <li class="faint">
          As installed: {{ SYSTEMS[one.system].installed.inShort }}. Looked up in
          {{ SYSTEMS[one.system].sources.join('; ') }}.
        </li>
      </ul>
    </TabsContent>
  </TabsRoot>
</template>

<style scoped>
.systems {
  display: flex;
  flex-direction: column;
  padding: 7px 12px 10px;
}

.tabs {
  display: flex;
  gap: 2px;
  overflow-x: auto;
  border-bottom: 1px solid var(--line);
  scrollbar-width: none;
}

.tab {
  padding: 5px clamp(6px, 0.75vw, 11px) 6px;
  border: 0;
  border-bottom: 2px solid transparent;
  background: none;
  color: var(--text-soft);
  white-space: nowrap;
  cursor: pointer;
}

.tab:hover {
  color: var(--text);
}

.tab[data-state='active'] {
  border-color: var(--accent);
  color: var(--accent);
  font-weight: 560;
}

.tab:focus-visible {
  outline-offset: -2px;
}

/* All nine in a narrow window. */
@media (max-width: 1120px) {
  .tab {
    padding-inline: 4px;
    font-size: 12px;
  }
}

@media (forced-colors: active) {
  .tab {
    border-color: Canvas;
  }

  .tab[data-state='active'] {
    border-color: Highlight;
  }
}

.content {
  display: grid;
  flex: 1;
  grid-template-columns: repeat(auto-fit, minmax(250px, 1fr));
  gap: 10px 18px;
  min-height: 0;
  padding-top: 7px;
  overflow-y: auto;
}

.content[hidden] {
  display: none;
}

.place {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
  margin-bottom: 4px;
  font-size: var(--size-small);
}

pre {
  margin: 0;
  padding: 9px 11px;
  border-radius: var(--radius);
  background: var(--inset);
  font-family: var(--mono);
  font-size: 11.5px;
  line-height: 1.5;
  white-space: pre-wrap;
  overflow-wrap: break-word;
}

.live {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
  margin-top: 7px;
}

.notes {
  display: grid;
  align-content: start;
  gap: 5px;
  padding-left: 14px;
  border-left: 1px solid var(--line);
  color: var(--text-soft);
  font-size: 11.5px;
  line-height: 1.42;
}
</style>
