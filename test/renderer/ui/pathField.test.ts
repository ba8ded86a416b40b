import { mount } from '@vue/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import PathField from '../../../src/renderer/widgets/ui/PathField.vue';

const field = () => mount(PathField, { props: { modelValue: '', label: 'CA file', placeholder: '' } });

afterEach(() => {
  vi.unstubAllGlobals();
});

it('a path field offers no picker in a browser, which reveals no paths', () => {
  expect(field().find('button').exists()).toBe(false);
});

it('a path field submits the path of a file picked in Electron', async () => {
  vi.stubGlobal('raftLab', { pathOf: ({ name }: File) => `/picked/${name}` });
  const shown = field();
  const picker = shown.get('input[type=file]');
  Object.defineProperty(picker.element, 'files', { value: [new File([], 'ca.pem')] });
  await picker.trigger('change');
  expect(shown.emitted('update:modelValue')).toEqual([['/picked/ca.pem']]);
  expect(shown.emitted('submit')).toHaveLength(1);
});
