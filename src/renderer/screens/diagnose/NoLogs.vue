<script setup lang="ts">
import { FileSearch } from '@lucide/vue';

const COMMANDS = [
  ['systemd', 'journalctl -u etcd --since yesterday > m1.log'],
  ['k3s', 'journalctl -u k3s --since yesterday > m1.log'],
  ['kubeadm', 'kubectl -n kube-system logs etcd-NODE > m1.log'],
  ['Docker', 'docker logs CONTAINER > m1.log 2>&1'],
] as const;
</script>

<template>
  <section class="card sheet alone">
    <FileSearch :size="30" :stroke-width="1.6" aria-hidden="true" />
    <h2 class="headline">Why did my cluster elect a new leader?</h2>
    <p>Drop the members’ logs anywhere in this window, or paste them. Folders and .gz files work too.</p>
    <p class="soft">
      Logs of etcd (also in k3s and kubeadm), Consul, Vault, Nomad, NATS and OVSDB are detected. Add one for
      every member: often only the old leader’s log shows the cause. A configuration file, a metrics page or
      fio output improves the advice.
    </p>
    <table class="selectable">
      <caption class="soft">
        To get a member’s log
      </caption>
      <tbody>
        <tr v-for="[name, command] in COMMANDS" :key="name">
          <th scope="row">{{ name }}</th>
          <td>
            <code>{{ command }}</code>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped src="./diagnose.css"></style>
<style scoped>
table {
  margin-top: 8px;
  text-align: left;
}

caption {
  padding-bottom: 5px;
}

th,
td {
  padding: 5px 0;
  border-top: 1px solid var(--line);
}

th {
  padding-right: 22px;
  font-weight: 540;
}
</style>
