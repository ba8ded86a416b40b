<script setup lang="ts">
import { ASSUMED_WRITE } from '../../../shared/experiment/chargedWrites';
import SwitchRow from '../ui/SwitchRow.vue';

const flush = defineModel<boolean>({ required: true });
const TIP = `Off: nodes write their logs without a flush, and each write is charged ${ASSUMED_WRITE.ms} ms or the stated write time. On: all clusters flush to one disk, whose speed can then change the result.`;
</script>

<template>
  <SwitchRow v-model="flush" label="Flush to disk" :tip="TIP" />
</template>
