import { describe, expect, it } from 'vitest';
import type { SystemId } from '../../../src/shared/systems';
import { readConfiguration, type Configuration } from '../../../src/tools/advisor/configuration/readKeys';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { requestFor } from './requests';

const read = (text: string, id: SystemId = 'etcd') => readConfiguration(id, text) as Configuration;

describe('a fallback', () => {
  it.each([
    ['ETCD_ELECTION_TIMEOUT=${WAIT:-1500}', 'WAIT'],
    ['ETCD_ELECTION_TIMEOUT=${ETCD_ELECTION_TIMEOUT:-1500}', 'ETCD_ELECTION_TIMEOUT'],
    ['T=${WAIT-1500}\netcd --election-timeout $T', 'WAIT'],
    ['election-timeout: {{ store_wait | default(1500) }}', 'store_wait'],
    ['election-timeout: {{ etcd_election_timeout | d(1500) }}', 'etcd_election_timeout'],
    ['- --election-timeout={{ .Values.electionTimeout | default 1500 }}', 'the template’s variable'],
  ])('is an assumption in %j', (text, variable) => {
    const { setting, origin } = read(text);
    expect(setting.inShort).toContain('election-timeout 1500 ms (assumed)');
    expect(origin.join(' ')).toContain(`the text does not set ${variable}.`);
    expect(origin.join(' ')).not.toContain('Read from');
  });

  it.each([
    'WAIT=4000\nETCD_ELECTION_TIMEOUT=${WAIT:-1500}',
    'wait: 4000\nelection-timeout: {{ wait | default(1500) }}',
  ])('gives way to the variable in %j', (text) => {
    const { setting, unsetVariables } = read(text);
    expect([setting.inShort, unsetVariables]).toEqual([expect.stringContaining('4000 ms,'), []]);
  });

  it('of one server is a condition of the verdict', () => {
    const present = 'etcd --name a --election-timeout ${WAIT:-1500}\netcd --name b --election-timeout 1500';
    expect(systemAdvice(requestFor('etcd', { present })).headline).toMatch(
      /^Check WAIT first. If its fallback applies: /,
    );
  });
});
