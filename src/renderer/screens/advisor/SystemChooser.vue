<script setup lang="ts">
import { chooseSystem, SYSTEM_CHOICES } from './systemChoices';
</script>

<template>
  <section class="card chooser empty-state" aria-label="Choose a system">
    <h2>Which system do you run?</h2>
    <p class="soft">
      Each has its own settings, defaults and election rules. The advisor tells you whether to change yours.
    </p>
    <div class="choices">
      <button
        v-for="{ value, name } in SYSTEM_CHOICES"
        :key="value"
        type="button"
        class="button"
        :class="{ wide: value === 'own' }"
        @click="chooseSystem(value)"
      >
        {{ name }}
      </button>
    </div>
  </section>
</template>

<style scoped>
.chooser {
  grid-column: 1 / -1;
  gap: 12px;
  padding: 20px;
  text-align: center;
}

h2 {
  font-size: var(--size-large);
}

.choices {
  display: grid;
  grid-template-columns: repeat(5, 1fr);
  gap: 8px;
  margin-top: 10px;
}

.button {
  height: 46px;
}

.wide {
  grid-column: span 2;
}
</style>
