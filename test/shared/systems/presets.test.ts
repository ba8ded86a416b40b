import { describe, expect, it } from 'vitest';
import { stabilityOf } from '../../../src/lab/predict/choice/stability';
import { PRESETS, SYSTEM_PRESETS } from '../../../src/shared/systems/presets';
import { clusterSettingsSchema, DEFAULT_SETTINGS, retuneSchema } from '../../../src/shared/cluster/settings';
import { remarksOn } from '../../../src/shared/cluster/remarks';
import { describeCluster } from '../../../src/shared/predict/description';

describe.each([...PRESETS, ...SYSTEM_PRESETS])('preset $name', (preset) => {
  it('is a legal retune of a running cluster', () => {
    expect(retuneSchema.parse(preset.change)).toEqual(preset.change);
    expect(() => clusterSettingsSchema.parse({ ...DEFAULT_SETTINGS, ...preset.change })).not.toThrow();
  });

  it.each([3, 5])('is stable with %i nodes', (nodes) => {
    expect(stabilityOf(describeCluster({ ...DEFAULT_SETTINGS, ...preset.change, nodes })).risk).toBeNull();
  });

  it('causes no warnings', () => {
    const remarks = remarksOn({ ...DEFAULT_SETTINGS, ...preset.change });
    expect(remarks.filter((a) => a.level === 'warning')).toEqual([]);
  });
});

it.each([3, 5])(
  'with %i nodes, a preset with a network says that it is fragile exactly if the lab does',
  (nodes) => {
    const idsOf = (isWanted) => PRESETS.filter(isWanted).map(({ id }) => id);
    const isFragile = ({ change }) =>
      stabilityOf(describeCluster({ ...DEFAULT_SETTINGS, ...change, nodes })).isFragile;
    expect(idsOf(isFragile)).toEqual(['narrow']);
    expect(idsOf(({ about }) => about.includes('fragile'))).toEqual(['narrow']);
  },
);
