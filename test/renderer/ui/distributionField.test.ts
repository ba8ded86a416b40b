import { createPinia, setActivePinia } from 'pinia';
import { flushPromises, mount } from '@vue/test-utils';
import { beforeEach, describe, expect, it } from 'vitest';
import { useToastStore } from '../../../src/renderer/state/view/toastStore';
import DistributionField from '../../../src/renderer/widgets/ui/DistributionField.vue';
import type { Distribution } from '../../../src/shared/delays/distribution';

function field(modelValue: Distribution) {
  const wrapper = mount(DistributionField, {
    props: { modelValue, label: 'Link delay', tip: 'Added to every datagram.' },
    global: { stubs: { UiTip: { inheritAttrs: false, template: '<slot />' } } },
  });
  const input = wrapper.get<HTMLInputElement>('input[type=text]');
  const told = (): unknown => wrapper.emitted('update:modelValue')?.at(-1)?.[0];
  const choose = async (name: string, text: string): Promise<void> => {
    const chooser = wrapper.get<HTMLInputElement>('input[type=file]');
    Object.defineProperty(chooser.element, 'files', { value: [new File([text], name)], configurable: true });
    await chooser.trigger('change');
    await flushPromises();
  };
  return { wrapper, input, told, choose };
}

beforeEach(() => void setActivePinia(createPinia()));

describe('a delay field', () => {
  it('accepts the short form on Enter', async () => {
    const { input, told } = field({ kind: 'fixed', ms: 15 });
    expect(input.element.value).toBe('15');
    await input.setValue('uniform:30:40');
    await input.trigger('keydown', { key: 'Enter' });
    expect(told()).toEqual({ kind: 'uniform', minMs: 30, maxMs: 40 });
  });

  it('keeps the text being typed until the value changes', async () => {
    const { wrapper, input } = field({ kind: 'fixed', ms: 0 });
    await input.setValue('15');
    await wrapper.setProps({ modelValue: { kind: 'fixed', ms: 0 } });
    expect(input.element.value).toBe('15');
    await wrapper.setProps({ modelValue: { kind: 'fixed', ms: 4 } });
    expect(input.element.value).toBe('4');
  });

  it('marks invalid text, explains what is allowed, and keeps it on blur', async () => {
    const { input, told } = field({ kind: 'fixed', ms: 15 });
    await input.setValue('fast');
    expect(input.attributes('aria-invalid')).toBe('true');
    expect(input.attributes('aria-description')).toContain('"fast" is not a delay');
    await input.trigger('blur');
    expect(input.element.value).toBe('fast');
    expect(told()).toBeUndefined();
  });

  it('summarises a long value, but keeps all of it for editing and in the tooltip', async () => {
    const { wrapper, input } = field({ kind: 'lognormal', medianMs: 0.75, sigma: 0.5175 });
    expect(wrapper.get('.summarised .summary').text()).toBe('0.75\u00a0ms, p99\u00a02.5');
    expect(input.element.value).toBe('lognormal:0.75:0.5175');
    expect(input.attributes('aria-description')).toContain('lognormal:0.75:0.5175 ms.');
    await input.setValue('uniform:30:40');
    await input.trigger('blur');
    expect(wrapper.find('.summarised, .summary').exists()).toBe(false);
  });

  it('loads a delay from a CSV file', async () => {
    const { told, choose } = field({ kind: 'fixed', ms: 15 });
    await choose('mine.csv', 'ms\n0.4\n0.2\n');
    expect(told()).toEqual({ kind: 'empirical', samplesMs: [0.2, 0.4] });
  });

  it('reports an invalid file with its name and line, and keeps its value', async () => {
    const { told, choose } = field({ kind: 'fixed', ms: 15 });
    await choose('mine.csv', '0.4\nquick\n');
    expect(useToastStore().toasts[0]?.text).toContain('mine.csv: Line 2 has "quick"');
    expect(told()).toBeUndefined();
  });

  it('accepts text typed after an invalid file on blur', async () => {
    const { input, told, choose } = field({ kind: 'fixed', ms: 15 });
    await choose('mine.csv', 'quick\nquicker\n');
    await input.setValue('20');
    expect(input.attributes('aria-invalid')).toBe('false');
    await input.trigger('blur');
    expect(told()).toEqual({ kind: 'fixed', ms: 20 });
  });

  it('shows many samples by their count, and keeps them on blur', async () => {
    const samplesMs = Array.from({ length: 100 }, (_, i) => i);
    const { input, told } = field({ kind: 'empirical', samplesMs });
    expect(input.element.value).toBe('empirical(n=100 median=49)');
    await input.trigger('blur');
    expect(input.attributes('aria-invalid')).toBe('false');
    expect(told()).toBeUndefined();
  });
});
