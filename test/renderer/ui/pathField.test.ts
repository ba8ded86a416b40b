import { mount } from '@vue/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import PathField from '../../../src/renderer/widgets/ui/PathField.vue';

const field = () => mount(PathField, { props: { modelValue: '', label: 'CA file', placeholder: '' } });

afterEach(() => {
  vi.unstubAllGlobals();
});

it('offers no picker in a browser, which reveals no paths', () => {
  expect(field().find('button').exists()).toBe(false);
});

it('submits the path of a file that is picked in Electron', async () => {
  vi.stubGlobal('raftLab', { pathOf: ({ name }: File) => `/picked/${name}` });
  const shown = field();
  const picker = shown.get('input[type=file]');
  Object.defineProperty(picker.element, 'files', { value: [new File([], 'ca.pem')] });
  await picker.trigger('change');
  expect(shown.emitted('update:modelValue')).toEqual([['/picked/ca.pem']]);
  expect(shown.emitted('submit')).toHaveLength(1);
});
