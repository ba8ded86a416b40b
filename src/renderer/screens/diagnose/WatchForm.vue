<script setup lang="ts">
import { Play, Square } from '@lucide/vue';
import { computed, ref } from 'vue';
import { useWatchStore } from '../../state/diagnosis/watchStore';
import PathField from '../../widgets/ui/PathField.vue';
import SwitchRow from '../../widgets/ui/SwitchRow.vue';

/** This form connects to the cluster to watch. Labels include the CLI flags because error messages refer to them. */
const store = useWatchStore();
const { form } = store;
const password = ref('');
const isIdle = computed(() => store.state === 'idle');

const FILES = [
  { flag: 'cacert', name: 'CA certificate' },
  { flag: 'cert', name: 'Client certificate' },
  { flag: 'key', name: 'Client key' },
] as const;

function submit(): void {
  if (store.state === 'stopping') return;
  void (isIdle.value ? store.start(password.value) : store.stop());
}
</script>

<template>
  <form class="stack" autocomplete="off" @submit.prevent="submit">
    <fieldset class="stack" :disabled="!isIdle">
      <label>
        <span class="name">Endpoints <code class="faint" aria-hidden="true">--endpoints</code></span>
        <textarea
          v-model="form.endpoints"
          class="code-field"
          rows="3"
          spellcheck="false"
          placeholder="http://HOST:2379, …"
          aria-label="Endpoints"
        ></textarea>
      </label>
      <SwitchRow
        v-model="form.cluster"
        label="Find the other members"
        tip="Watches the client URLs in the cluster’s member list, as --cluster does."
        :disabled="!isIdle"
      />
      <details>
        <summary>TLS and authentication</summary>
        <div class="more stack">
          <div v-for="{ flag, name } in FILES" :key="flag">
            <span class="name" aria-hidden="true">{{ name }} <code class="faint">--{{ flag }}</code></span>
            <PathField v-model="form[flag]" :label="name" placeholder="Full path of a PEM file" />
          </div>
          <SwitchRow
            v-model="form.insecureSkipTlsVerify"
            label="Skip TLS verification"
            tip="Does not verify server certificates, as with --insecure-skip-tls-verify."
            :disabled="!isIdle"
          />
          <label>
            <span class="name">User <code class="faint" aria-hidden="true">--user</code></span>
            <span class="field"
              ><input v-model="form.user" type="text" spellcheck="false" aria-label="User"
            /></span>
          </label>
          <label>
            <span class="name">Password</span>
            <span class="field"><input v-model="password" type="password" autocomplete="off" /></span>
          </label>
        </div>
      </details>
    </fieldset>
    <button
      type="submit"
      class="button"
      :class="{ primary: isIdle }"
      :aria-disabled="store.state === 'stopping'"
    >
      <component :is="isIdle ? Play : Square" :size="14" aria-hidden="true" />
      {{ isIdle ? 'Start watching' : store.state === 'stopping' ? 'Stopping…' : 'Stop watching' }}
    </button>
  </form>
  <ul v-if="store.state === 'watching'" class="small selectable" aria-label="Members">
    <li v-for="{ url, isResponding } in store.progress?.endpoints ?? []" :key="url">
      {{ url }}
      <span :class="isResponding ? 'faint' : 'problem'">{{
        isResponding ? 'responding' : 'no response'
      }}</span>
    </li>
  </ul>
</template>

<style scoped src="./diagnose.css"></style>
<style scoped>
fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}

.name,
li {
  display: flex;
  justify-content: space-between;
  gap: 8px;
  margin-bottom: 3px;
  overflow-wrap: anywhere;
}

li span {
  flex: none;
}

.more {
  margin-top: 8px;
}

.field {
  width: 100%;
}
</style>
