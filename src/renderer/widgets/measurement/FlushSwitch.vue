<script setup lang="ts">
import { ASSUMED_WRITE } from '../../../shared/experiment/chargedWrites';
import SwitchRow from '../ui/SwitchRow.vue';

const flush = defineModel<boolean>({ required: true });
const TIP = `Off: nodes write their logs without a flush, and each write takes the stated write time, or else ${ASSUMED_WRITE.ms} ms. On: all clusters also flush to this machine’s disk, so a write can take longer than stated.`;
</script>

<template>
  <SwitchRow v-model="flush" label="Flush to disk" :tip="TIP" />
</template>
