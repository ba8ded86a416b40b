// @module-tag slow
import { describe, expect, it } from 'vitest';
import { SYSTEMS, systemIdSchema, type SystemId } from '../../../src/shared/systems';
import { readConfiguration, type Configuration } from '../../../src/tools/advisor/configuration/readKeys';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { requestFor } from './requests';

/** For each system, a timing option and two values other than its default. */
const OPTIONS: Partial<Record<SystemId, string[]>> = {
  etcd: ['ETCD_ELECTION_TIMEOUT', '7000', '9000'],
  k3s: ['election-timeout', '7000', '9000'],
  consul: ['consul_raft_multiplier', '7', '9'],
  nomad: ['nomad_raft_multiplier', '7', '9'],
  vault: ['vault_performance_multiplier', '7', '9'],
  'hashicorp-raft': ['ElectionTimeout', '7s', '9s'],
  tikv: ['raft-election-timeout-ticks', '17', '19'],
  cockroachdb: ['COCKROACH_STORE_LIVENESS_SUPPORT_DURATION', '7s', '9s'],
  kafka: ['KAFKA_CONTROLLER_QUORUM_FETCH_TIMEOUT_MS', '7000', '9000'],
  redpanda: ['election_timeout_ms', '7000', '9000'],
  ovsdb: ['election_timer', '7000', '9000'],
  rabbitmq: ['raft.adaptive_failure_detector.poll_interval', '7000', '9000'],
};

/** A text for each reader. `@` stands for the system, and `<SEPARATOR>` for a place that can hold an option. */
const TEXTS = {
  flags: '@ --<=> --<=>',
  'repeated YAML keys': '<: >\n<: >\nother: {<: >}',
  TOML: '<=>\n[other]\n<=>',
  script: 'export <=>\n@ --name a <=>\nexport <=>\n@ --name b\nweb --name w <=>\nexport <=>',
  'INI inventory':
    '[@]\na\nb\n[web]\nw\n[p:children]\n@\n[p:vars]\n<=>\n[web:vars]\n<=>\n[@:vars]\n<=>\n[all:vars]\n<=>',
  'YAML inventory': '@: {hosts: {a: {<: >}, b: }, <: >}\nweb: {vars: {<: >}}\nall: {vars: {<: >}}',
  Compose:
    'x-old: {<: >}\nservices:\n  a: {image: @, environment: {<: >}}\n  b: {image: @}\n  c: {image: rabbitmq, environment: {<: >}}',
  Kubernetes:
    'kind: Pod\nmetadata: {<: >}\nspec: {image: @, <: >}\n---\nkind: Pod\nspec: {image: @}\n---\nkind: ConfigMap\ndata: {<: >}',
  TiUP: 'server_configs: {tikv: {<: >}, tidb: {<: >}}\ntikv_servers: [{host: a, <: >}, {host: b, config: {<: >}}]',
  documents: 'name: a\n<: >\n<: >\n---\nname: b\n<: >',
  table: '| tikv | a:1 | < | > |\n| tikv | a:1 | < | > |\n| pd | p:1 | < | > |',
};
const PLACE = /<([^>]+)>/g;

/** Yields the text with one value in each place, and with two values in each pair of places. */
function* filled(template: string, [key, first, second]: string[]) {
  const places = [...template.matchAll(PLACE)].map(({ index }) => index);
  for (const one of places) {
    for (const other of places.filter((place) => place >= one)) {
      const values = { [other]: second, [one]: first };
      const text = template.replaceAll(PLACE, (_, between, at) =>
        at in values ? `${key}${between}${values[at]}` : `x${between}1`,
      );
      yield { text, values: Object.values(values) };
    }
  }
}

describe.each(Object.entries(TEXTS))('%s:', (_reader, template) => {
  it.each(systemIdSchema.options.filter((id) => SYSTEMS[id].needs !== null))(
    'a timeout of %s is either used or named as unused',
    (id) => {
      const option = OPTIONS[id]!;
      expect.hasAssertions();
      for (const { text, values } of filled(template.replaceAll('@', id), option)) {
        const read = readConfiguration(id, text);
        if ('problem' in read) continue;
        const used = (read.mixed?.servers ?? [read]).map(({ setting }) => setting.inShort);
        for (const value of values) {
          const words = `${option[0]}=${value}`;
          const alone = readConfiguration(id, words) as Configuration;
          const isNamed = read.unused?.includes(words) === true;
          const conflicts = isNamed && read.unused.includes(`least stable reading: ${alone.setting.inShort}`);
          expect(isNamed && !conflicts, `${words} in\n${text}`).toBe(!used.includes(alone.setting.inShort));
        }
      }
    },
  );
});

it.each<[SystemId, string, string]>([
  ['etcd', 'ETCD_NAME=a\nETCD_ELECTION_TIMEOUT_MS=5000', 'ETCD_ELECTION_TIMEOUT_MS=5000'],
  ['vault', 'storage "raft" {\n raft_multiplier = 1\n}', 'raft_multiplier=1'],
])('a name that %s does not read is named as unused', (id, text, words) => {
  expect(readConfiguration(id, text)).toMatchObject({ unused: expect.stringContaining(words) });
});

it('TiKV’s options are not taken for misspelt options of PD', () => {
  const text = 'server_configs:\n  tikv: {raft-election-timeout-ticks: 20, raft-base-tick-interval: 2s}';
  const { system, unused } = readConfiguration('etcd', text) as Configuration;
  expect([system.name, unused]).toEqual(['PD', undefined]);
});

it('the advice warns of an unused timeout', () => {
  const present = '[etcd]\na\n[web]\nw etcd_election_timeout=5000';
  expect(systemAdvice(requestFor('etcd', { present })).warnings[0]).toMatch(
    /^etcd_election_timeout=5000 in the configuration was not used.*this answer does not apply/,
  );
});

it.each([
  ['[etcd]\na\n[web]\nw etcd_election_timeout=5000', true],
  ['--election-timeout=5000 --election-timeout=2000', false],
])('the verdict on %j depends on a doubtful default: %s', (present, isInDoubt) => {
  const { headline } = systemAdvice(requestFor('etcd', { present }));
  expect(headline.startsWith('Check the unused value first. If the default applies: ')).toBe(isInDoubt);
});
