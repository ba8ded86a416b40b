import { mount } from '@vue/test-utils';
import { TooltipProvider } from 'reka-ui';
import { expect, it } from 'vitest';
import { h } from 'vue';
import TraitFields from '../../../src/renderer/widgets/ui/TraitFields.vue';

it('each trait offers the values of its setting, shows the stated one, and is null when unstated', async () => {
  const changes: unknown[] = [];
  const props = { traits: { transport: 'tcp' }, onChange: (part) => changes.push(part) };
  const fields = mount(TooltipProvider, { slots: { default: () => h(TraitFields, props) } });
  const segments = fields.findAll('.segment');
  expect(segments.map((one) => one.text())).toEqual(['unstated', 'UDP', 'TCP', 'unstated', 'off', 'on']);
  expect(fields.findAll('[data-state="on"]').map((one) => one.text())).toEqual(['TCP', 'unstated']);
  for (const at of [0, 1, 4, 5]) await segments[at]!.trigger('click');
  expect(changes).toEqual([
    { transport: null },
    { transport: 'udp' },
    { blockingWrites: false },
    { blockingWrites: true },
  ]);
});
