import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';
import { experimentJsonSchema } from '../../../src/main/cli/commands/schema';
import { EXPERIMENT_KINDS } from '../../../src/shared/experiment/experimentKinds';

const FOLDER = new URL('../../../experiments/', import.meta.url);
const files = readdirSync(FOLDER);

describe('the example experiments', () => {
  it('include at least one of each kind', () => {
    for (const kind of EXPERIMENT_KINDS) expect(files).toContain(`${kind}.yaml`);
  });

  it.each(files)('%s can be parsed, and its name matches its file name', (file) => {
    const experiment = parseExperiment(readFileSync(new URL(file, FOLDER), 'utf8'), file);
    expect(`${experiment.name}.yaml`).toBe(file);
  });
});

describe('the JSON Schema of experiment files', () => {
  const schema = experimentJsonSchema() as {
    properties: Record<string, { enum?: string[]; required?: string[]; properties?: Record<string, object> }>;
    required?: string[];
  };

  it('knows every kind and requires nothing', () => {
    expect(schema.properties['kind']?.enum).toEqual([...EXPERIMENT_KINDS]);
    expect(schema).not.toHaveProperty('required');
    expect(schema.properties['cluster']).not.toHaveProperty('required');
  });

  it('accepts times, shares and ranges as text, as written in files', () => {
    const { cluster, conditions } = schema.properties;
    expect(cluster?.properties).toMatchObject({
      electionTimeout: { type: 'string' },
      heartbeatMs: { anyOf: [{ type: 'number', maximum: 60_000 }, { type: 'string' }] },
      loss: { anyOf: [{ type: 'number' }, { type: 'string' }] },
    });
    expect(JSON.stringify(conditions?.properties?.['candidateTimeout'])).toContain('{"type":"string"}');
    expect(JSON.stringify(schema.properties['trialCapMs'])).toContain('{"type":"string"}');
  });

  it('accepts places as text, and does not require their round trips', () => {
    const places = JSON.stringify(schema.properties['cluster']?.properties?.['places']);
    expect(places).toContain('"required":["sites"]');
    expect(places).toContain('{"type":"string"}');
  });

  it('accepts delays in their short forms', () => {
    const latency = schema.properties['cluster']?.properties?.['latency'] as { anyOf: object[] };
    expect(latency.anyOf.slice(0, 2)).toMatchObject([{ type: 'number' }, { type: 'string' }]);
    expect(latency.anyOf).toHaveLength(10);
  });
});
