import { expect, it } from 'vitest';
import { Captions } from '../../../src/tools/diagnose/logs/captions';
import { Sources } from '../../../src/tools/diagnose/logs/sources';
import { findingsOf, inShort } from './incidents';
import { consul, told } from './told';

/** The source after the lines, or null if the last is no caption. An empty line stands for a log line. */
function sourceAfter(text: string): string | null {
  const captions = new Captions();
  let isCaption = false;
  for (const line of text.split('\n')) {
    if (line === '') captions.follow(line);
    else isCaption = captions.read(line, new Set(['alpha']));
  }
  return isCaption ? captions.source : null;
}

it.each([
  ['### etcd-0', 'etcd-0'],
  ['**node2:**', 'node2'],
  ['Logs from master1 (leader):', 'master1'],
  ['===== m3 =====', 'm3'],
  ['--- logs/js-a.log', 'js-a'],
  ['Server B:', 'Server-B'],
  ['Old leader:', 'Old-leader'],
  ['Leader m2:', 'm2'],
  ['192.0.2.1:', '192.0.2.1'],
  ['### alpha', 'alpha'],
  ['### beta', ''],
  ['### Expected behavior', ''],
  ['**Consul logs**', ''],
  ['## Step 2', ''],
  ['### After I restarted m1', ''],
  ['v1.7.3:', null],
  ['k3s:', null],
  ['goroutine 1 [running]:', null],
  ['Usage:', null],
])('the heading %j names %j', (line, name) => {
  expect(sourceAfter(line)).toBe(name);
});

it.each([
  ['$ docker logs -f bus-left 2>&1 | grep -i jetstream', 'bus-left'],
  ['$ docker logs --tail 100 -t web 2>/dev/null', 'web'],
  ['$ docker logs bus-1>out.txt', 'bus-1'],
  ['% sudo docker container logs -n 5 --since=1h "bus-1"', 'bus-1'],
  ['$ docker compose -f prod.yml logs --no-log-prefix bus-1', 'bus-1'],
  ['root@m1:~# docker logs consul', 'm1'],
  ['root@m1:~# docker logs store', 'store@m1'],
  ['$ kubectl logs -n kube-system etcd-cp1', 'etcd-cp1'],
  ['$ kubectl logs -f -n vault-prod vault-0 -c vault', 'vault-0'],
  ['$ kubectl logs --namespace team1 -p pod/vault-0 vault', 'vault-0'],
  ['$ kubectl -n logs logs -nprod2 vault-0', 'vault-0'],
  ['root@m1:~# k3s kubectl --context dc1 logs --tail=-1 etcd-m2', 'etcd-m2/dc1'],
  ['# oc logs -n openshift-etcd etcd-m2', 'etcd-m2'],
  ['$ k logs -fn prod1 nats-0', 'nats-0'],
  ['$ kubectl exec -it nats-0 -- cat /var/log/nats.log', 'nats-0'],
  ['Output of `kubectl logs etcd-0` after the restart:', 'etcd-0'],
  ['$ kubectl logs -n prod1 -l app=nats', ''],
  ['$ kubectl logs -n prod1 sts/nats', ''],
  ['$ kubectl logs -n prod1 $POD', ''],
  ['docker logs shows nothing else', ''],
  ['$ ssh -p 2222 -t ops@alpha journalctl -u etcd', 'alpha'],
  ['[root@beta ~]# journalctl -u etcd | grep -E "a|b"', 'beta'],
  ['root@beta:~# tail -n 20 /var/log/consul/server.log', 'beta'],
  ['ops@laptop:~$ grep -E "lead|vote" m2/etcd.log', 'm2'],
  ['ops@laptop:~$ cat output.txt', ''],
  ['ops@laptop:~$ ./fetch-logs.sh', ''],
  ['$ cat m1.log m2.log', ''],
])('the command %j prints the log of %j', (line, name) => {
  expect(sourceAfter(line)).toBe(name);
});

it.each([
  ['### m1\n**Logs**', 'm1'],
  ['### m1\n\n**Logs**', ''],
  ['### m1\n$ journalctl -u etcd\n\n$ journalctl -u etcd -b -1', 'm1'],
  ['### m1\n$ docker logs store', 'store@m1'],
  ['### m1\n\n$ docker logs m2', 'm2'],
  ['$ docker logs m1\n\n$ kubectl logs -l app=etcd', ''],
])('the captions %j together name %j', (lines, name) => {
  expect(sourceAfter(lines)).toBe(name);
});

it.each([
  ['Mar 14 08:02:11 beta consul[801]: ', 'beta'],
  ['syslog.1:Mar 14 08:02:11 beta consul: ', 'beta'],
  ['beta  | ', 'beta'],
  ['nats  | ', 'nats'],
  ['12:00:01 etcd1 | ', 'etcd1'],
  ['> [pod/beta/nbdb] ', 'beta/nbdb'],
  ['logs/beta.log-12-', 'logs/beta.log'],
  ['logs/beta.log.2.gz:', 'logs/beta.log'],
  ['[sb-db] ', 'sb-db'],
  ['vault-0 vault ', 'vault-0/vault'],
  ['prod vault-0 vault ', 'vault-0/vault'],
  ['[consul-test-0] ', 'consul-test-0'],
  ['alpha: ', 'alpha'],
  ['beta: ', ''],
  ['Mar 14 08:02:11 localhost consul[801]: ', ''],
  ['Mar 14 08:02:11 consul[801]: ', ''],
  ['^C', ''],
  ['Line 1042: ', ''],
  ['2021/03/04 10:00:00 log.go:172: ', ''],
  ['[Thread-3] ', ''],
  ['  12 | ', ''],
  ['leader: alpha/west', ''],
])('the prefix %j names %j', (prefix, name) => {
  const sources = new Sources();
  sources.used.add('alpha');
  expect(sources.of(prefix, prefix.length)).toBe(name);
});

it('a word that the log uses as a name only later still separates the members', async () => {
  const line = (name: string, time: string, message: string): string =>
    `${name}: [1] 2025/03/02 10:${time} [INF] ${message}\n`;
  const findings = await findingsOf({
    paste:
      line('alpha', '00:04.118', 'Self is new JetStream cluster metadata leader') +
      line('beta', '00:04.119', 'JetStream cluster new metadata leader: alpha/demo') +
      line('beta', '07:37.938', 'Self is new JetStream cluster metadata leader') +
      line('alpha', '07:37.940', 'JetStream cluster new metadata leader: beta/demo'),
  });
  expect(findings.members).toEqual(['alpha', 'beta'].map((name) => ({ name, hasLog: true })));
  expect(inShort(findings)).toEqual(['?:alpha unknown', '?:beta unknown']);
});

it('excerpts of two members with only a mark of omission between them add no member', async () => {
  const pipelines = (second: number, ids: number[]): string[] =>
    ids.map((id) => consul(second, `pipelining replication: peer="{Voter m${id} 192.0.2.${id}:8300}"`));
  const { members } = await told([...pipelines(0, [2, 3]), '...', ...pipelines(30, [1, 3])]);
  expect(members).toHaveLength(3);
});

it('a log is named after its file, without an extension in either case', async () => {
  const log = consul(0, 'Election timeout reached, restarting election', 'WARN');
  const { members } = await findingsOf({ 'safe-a.LOG': log });
  expect(members.map(({ name }) => name)).toEqual(['safe-a']);
});
