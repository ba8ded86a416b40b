import { describe, expect, it } from 'vitest';
import type { SystemId } from '../../../src/shared/systems';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { hostsNamedBy } from '../../../src/tools/advisor/configuration/hostRanges';
import { readConfiguration } from '../../../src/tools/advisor/configuration/readKeys';

/** Returns each server's timeout by name, or the one timeout that all have. */
function timeouts(text: string, id: SystemId = 'etcd') {
  const read = readConfiguration(id, text);
  if ('problem' in read) throw new Error(read.problem);
  if (read.mixed === undefined) return timeoutOf(read.setting);
  return Object.fromEntries(read.mixed.servers.map(({ name, setting }) => [name, timeoutOf(setting)]));
}

describe('in an Ansible inventory,', () => {
  const T = 'etcd_election_timeout';
  const ETCD = '[etcd]\na\nb\n';
  const vars = (group: string, ms: number) => `[${group}:vars]\n${T}=${ms}\n`;

  it.each([
    ['a grandparent’s value applies', `${ETCD}[p:children]\netcd\n[g:children]\np\n${vars('g', 5000)}`, 5000],
    [
      'a child overrides its parent',
      `${ETCD}[p:children]\netcd\n${vars('etcd', 3000)}${vars('p', 5000)}`,
      3000,
    ],
    ['a parent overrides all', `${ETCD}[a1:children]\netcd\n${vars('a1', 3000)}${vars('all', 5000)}`, 3000],
    [
      'the later name wins at one depth',
      `${ETCD}[far]\nb\n${vars('far', 5000)}${vars('etcd', 3000)}`,
      { a: 3000, b: 5000 },
    ],
    [
      'a priority outranks the name',
      `${ETCD}[far]\nb\n${vars('etcd', 3000)}ansible_group_priority=5\n${vars('far', 5000)}`,
      3000,
    ],
    [
      'a parent’s other children are no servers',
      `${ETCD}c ${T}=2000\n[web]\nw\n[p:children]\netcd\nweb\n${vars('p', 5000)}`,
      { a: 5000, b: 5000, c: 2000 },
    ],
    [
      'the children of the system’s group are servers',
      `[east]\na\n[west]\nb\n[etcd:children]\neast\nwest\n${vars('west', 5000)}`,
      { a: 1000, b: 5000 },
    ],
    ['the values of a group that an excerpt omits apply', ETCD + vars('cluster', 5000), 5000],
    [
      'a host of a range can have its own value',
      `[etcd]\ne[1:3] ${T}=3000\ne2 ${T}=5000`,
      { e1: 3000, e2: 5000, e3: 3000 },
    ],
    [
      'a YAML parent may only name its child',
      `etcd: {hosts: {"e[1:2]": , far: {${T}: 9000}}}\np: {children: {etcd: }, vars: {${T}: 5000}}`,
      { e1: 5000, e2: 5000, far: 9000 },
    ],
    ['the system’s group alone means the defaults', 'etcd:\n  hosts:\n    e[1:3]:', 1000],
    ['appended group_vars apply', `etcd: {hosts: {a: , b: }}\n---\n${T}: 5000`, 5000],
  ])('%s', (_rule, text, expected) => {
    expect(timeouts(text)).toEqual(expected);
  });

  it.each([
    ['n[08:10].lan', ['n08.lan', 'n09.lan', 'n10.lan']],
    ['n[1:6:2]', ['n1', 'n3', 'n5']],
    ['[a:b]-[:1]:2222', ['a-0', 'a-1', 'b-0', 'b-1']],
    ['[2001:db8::1]:22', ['[2001:db8::1]:22']],
  ])('%s names %j', (pattern, names) => {
    expect(hostsNamedBy(pattern)).toEqual(names);
  });

  it.each([
    ['e[4:1]', 'not a range'],
    ['e[1-4]', 'not a range'],
    ['e[1:4:0]', 'not a range'],
    ['e[1:999][1:999]', 'more than 20,000 hosts'],
    ['e\n[etcd:children]\np\n[p:children]\netcd', 'among its own children'],
  ])('%j is refused', (lines, problem) => {
    expect(() => timeouts(`[etcd]\n${lines}`)).toThrow(problem);
  });
});

describe('in a script,', () => {
  const T = 'ETCD_ELECTION_TIMEOUT';
  const [A, B] = ['etcd --name a', 'etcd --name b'];

  it.each([
    ['an export applies to later commands', `${A} &\nexport ${T}=5000\n${B}`, { a: 1000, b: 5000 }],
    ['statements may share a line', `export ${T}=2000; ${A} 2>&1 & ${T}=5000 && ${B}`, { a: 2000, b: 5000 }],
    ['unset restores the default', `export X=1 ${T}=5000\n${A}\nunset ${T}\n${B}`, { a: 5000, b: 1000 }],
    [
      'a subshell keeps its exports',
      `export ${T}=2000\n(export ${T}=5000; ${A}) &\n${B}`,
      { a: 5000, b: 2000 },
    ],
    ['a prefix applies to one command', `export ${T}=2000\n${T}=5000 ${A}\n${B}`, { a: 5000, b: 2000 }],
    [
      'a variable is expanded where it is used',
      `V=2000\nexport ${T}=$V\nV=5000\n${A}\n${B} --election-timeout $V`,
      { a: 2000, b: 5000 },
    ],
    [
      'extended options keep their start',
      `O="--election-timeout=5000"\nO="$O --debug"\n${A} $O\n${B} $O`,
      5000,
    ],
    ['order counts for a single server', `export ${T}=2000\n${A}\nexport ${T}=5000`, 2000],
    [
      'order counts without names',
      `etcd &\nexport ${T}=5000\netcd &`,
      { 'command 1': 1000, 'command 2': 5000 },
    ],
    ['a function sees later exports', `up() {\n${A} &\n${B} &\n}\nexport ${T}=5000\nup`, 5000],
    ['an appended environment file applies', `${A}\n${B}\n# /etc/default/etcd\n${T}=5000`, 5000],
    [
      'an export makes no other program a server',
      `export ${T}=5000\n${A} --election-timeout 2000\ndocker run --name web nginx`,
      2000,
    ],
  ])('%s', (_rule, text, expected) => {
    expect(timeouts(text)).toEqual(expected);
  });
});
