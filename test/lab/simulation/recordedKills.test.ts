import { readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { Failovers } from '../../../src/lab/predict/failovers/failover';
import { kolmogorovSmirnov } from '../../../src/lab/statistics/kolmogorovSmirnov';
import { wilson } from '../../../src/shared/basics/proportion';
import { readKeys } from '../../shared/systems/readKeys';
import { fixturePath } from '../../testData';

const ONE_MACHINE = {
  nodes: 3,
  latency: { kind: 'fixed', ms: 0.5 },
  persist: { kind: 'fixed', ms: 1 },
  loss: 0,
} as const;
/** Kills at a higher load average measure the machine. */
const MAX_LOAD = 5;

const ascending = (values: number[]): number[] => values.sort((a, b) => a - b);

/** `elected_ms` runs from SIGKILL of the leader of three servers until another one leads. */
function compare(system: 'vault' | 'consul', configuration: string) {
  const kills = parse<Record<string, number>>(readFileSync(fixturePath(`predict/failovers/${system}.csv`)), {
    columns: true,
    cast: true,
  }).filter((kill) => kill['load1']! < MAX_LOAD);
  const setting = readKeys(system, configuration);
  if ('problem' in setting) throw new Error(setting.problem);
  const failovers = new Failovers(setting.elections, ONE_MACHINE, 1);
  const simulated = Array.from({ length: 6000 }, () => failovers.next());
  const { distance } = kolmogorovSmirnov(
    ascending(simulated.map(({ downtimeMs }) => downtimeMs)),
    ascending(kills.map((kill) => kill['elected_ms']!)),
  )!;
  const lost = simulated.filter(({ lostTerms }) => lostTerms !== null).length / simulated.length;
  const { low, high } = wilson(kills.filter((kill) => kill['lost_terms']! > 0).length, kills.length);
  return {
    kills: kills.length,
    downtimesAgree: distance < 1.36 / Math.sqrt(kills.length),
    lostTermsAgree: low <= lost && lost <= high,
  };
}

it.each([
  ['vault', '# Vault 2.0.1\nperformance_multiplier = 1', 162],
  ['consul', '# Consul 1.7.3\nraft_multiplier = 1', 126],
] as const)('the model fails over as real %s does, at the 5%% level', (system, configuration, kills) => {
  expect(compare(system, configuration)).toEqual({ kills, downtimesAgree: true, lostTermsAgree: true });
});

it.each([
  ['vault', '# Vault 1.17\nperformance_multiplier = 1'],
  ['consul', '# Consul 1.20\nraft_multiplier = 1'],
] as const)('recorded crashes of %s refute a model with the wrong PreVote', (system, configuration) => {
  expect(compare(system, configuration)).toMatchObject({ downtimesAgree: false, lostTermsAgree: false });
});
