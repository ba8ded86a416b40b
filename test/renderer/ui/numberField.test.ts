import { mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it } from 'vitest';
import { defineComponent } from 'vue';
import { useToastStore } from '../../../src/renderer/state/view/toastStore';
import NumberField from '../../../src/renderer/widgets/ui/NumberField.vue';

const UiTip = defineComponent({
  inheritAttrs: false,
  props: { text: { type: String, default: '' }, held: { type: Boolean } },
  template: '<slot />',
});

function field(modelValue: number, more: { whole?: boolean } = {}) {
  const wrapper = mount(NumberField, {
    props: {
      ...more,
      modelValue,
      label: 'Heartbeat',
      unit: 'ms',
      min: 0.5,
      max: 1000,
      step: 5,
      tip: 'How often.',
    },
    global: { stubs: { UiTip } },
  });
  const told = (): unknown => wrapper.emitted('update:modelValue')?.at(-1)?.[0];
  const tip = (): unknown => wrapper.getComponent(UiTip).props();
  return { wrapper, input: wrapper.get<HTMLInputElement>('input'), told, tip };
}

beforeEach(() => void setActivePinia(createPinia()));

describe('a number field', () => {
  it('shows three decimals, and keeps full precision if it is left unchanged', async () => {
    const { input, told } = field(100 / 3);
    expect(input.element.value).toBe('33.333');
    await input.trigger('blur');
    expect(told()).toBeUndefined();
  });

  it('commits on blur, and accepts a decimal comma', async () => {
    const { input, told } = field(75);
    await input.setValue('12,5');
    await input.trigger('blur');
    expect(told()).toBe(12.5);
  });

  it('marks a value that is out of range, and keeps it until Escape', async () => {
    const { input, told } = field(75);
    await input.setValue('0.1');
    expect(input.attributes('aria-invalid')).toBe('true');
    expect(input.attributes('aria-description')).toBe('Enter a number from 0.5 to 1000 ms.');
    await input.trigger('blur');
    expect([input.element.value, told()]).toEqual(['0.1', undefined]);
    expect(useToastStore().toasts[0]?.text).toMatch(/^“0\.1” is not valid for “Heartbeat”\. Enter a number/);
    expect(input.element.checkValidity()).toBe(false);
    await input.trigger('keydown', { key: 'Escape' });
    expect([input.element.value, input.element.checkValidity()]).toEqual(['75', true]);
  });

  it('is neither reset nor disabled while it has the focus', async () => {
    const { wrapper, input, told } = field(75);
    await input.trigger('focus');
    await input.setValue('0.');
    await wrapper.setProps({ modelValue: 20, disabled: true });
    expect([input.element.value, input.element.disabled]).toEqual(['0.', false]);
    await input.setValue('0.7');
    await input.trigger('blur');
    expect([told(), input.element.disabled]).toEqual([0.7, true]);
  });

  it('does not apply half a number when the user looks at another window', async () => {
    const { wrapper, input, told } = field(75);
    document.body.append(wrapper.element);
    input.element.focus();
    await input.setValue('1.');
    await input.trigger('blur');
    expect([input.element.value, told()]).toEqual(['1.', undefined]);
    wrapper.element.remove();
  });

  it('refuses a fraction where an integer is required', async () => {
    const { input, told } = field(100, { whole: true });
    await input.setValue('100.5');
    expect(input.attributes('aria-description')).toBe('Enter a whole number from 0.5 to 1000 ms.');
    await input.trigger('blur');
    expect([input.element.value, told()]).toEqual(['100.5', undefined]);
    await input.setValue('101');
    await input.trigger('blur');
    expect(told()).toBe(101);
  });

  it('shows a range error beside the field while typing, even without hover', async () => {
    const { input, tip } = field(75);
    await input.trigger('focus');
    expect(tip()).toEqual({ text: 'How often.', held: false });
    await input.setValue('0.1');
    expect(tip()).toEqual({ text: 'Enter a number from 0.5 to 1000 ms.', held: true });
    await input.trigger('blur');
    expect(tip()).toMatchObject({ held: false });
  });
});
