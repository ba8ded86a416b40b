import { describe, expect, it } from 'vitest';
import { stabilityOf } from '../../../src/lab/predict/stability';
import { PRESETS, SYSTEM_PRESETS } from '../../../src/shared/systems/presets';
import { clusterSettingsSchema, DEFAULT_SETTINGS, retuneSchema } from '../../../src/shared/cluster/settings';
import { remarksOn } from '../../../src/shared/cluster/remarks';

describe.each([...PRESETS, ...SYSTEM_PRESETS])('preset $name', (preset) => {
  it('is a legal retune of a running cluster', () => {
    expect(retuneSchema.parse(preset.change)).toEqual(preset.change);
    expect(() => clusterSettingsSchema.parse({ ...DEFAULT_SETTINGS, ...preset.change })).not.toThrow();
  });

  it.each([3, 5])('is stable with %i nodes, and says that it is fragile exactly if the lab does', (nodes) => {
    const { risk, isFragile } = stabilityOf({ ...DEFAULT_SETTINGS, ...preset.change, nodes });
    expect({ risk, isFragile }).toEqual({ risk: null, isFragile: preset.about.includes('fragile') });
  });

  it('causes no warnings', () => {
    const remarks = remarksOn({ ...DEFAULT_SETTINGS, ...preset.change });
    expect(remarks.filter((a) => a.level === 'warning')).toEqual([]);
  });
});

it('the only fragile presets are the narrow range and the defaults of two systems', () => {
  const fragile = [...PRESETS, ...SYSTEM_PRESETS].filter(({ about }) => about.includes('fragile'));
  expect(fragile.map(({ id }) => id)).toEqual(['narrow', 'cockroachdb', 'kafka']);
});
