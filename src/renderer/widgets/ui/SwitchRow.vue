<script setup lang="ts">
import { SwitchRoot, SwitchThumb } from 'reka-ui';
import { useId } from 'vue';
import UiTip from './UiTip.vue';

defineProps<{ label: string; tip: string; disabled?: boolean }>();
const model = defineModel<boolean>({ required: true });
const id = useId();
</script>

<template>
  <UiTip :text="tip" side="left">
    <div class="row spread-row">
      <label :for="id">{{ label }}</label>
      <SwitchRoot :id="id" v-model="model" class="switch" :disabled="disabled" :aria-description="tip">
        <SwitchThumb as="span" />
      </SwitchRoot>
    </div>
  </UiTip>
</template>

<style scoped>
.row {
  gap: 8px;
  height: 28px;
}
</style>
