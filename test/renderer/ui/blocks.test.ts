import { mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { expect, it } from 'vitest';
import BlockList from '../../../src/renderer/widgets/blocks/BlockList.vue';
import { numbers } from '../../../src/shared/blocks/blocks';
import { SAMPLE } from '../../shared/blocks/sample';

const global = { plugins: [createPinia()] };

it('the window draws every kind of block', async () => {
  const drawn = mount(BlockList, { props: { blocks: SAMPLE }, global })
    .html({ raw: true })
    .replaceAll(/ data-v-\w+=""|<!--.*?-->| class=""/g, '')
    .replaceAll(/<svg.*?<\/svg>/g, '<svg/>')
    .replaceAll(/(<\/(?:p|tr|div|h\d|pre|ul)>)/g, '$1\n');
  await expect(drawn).toMatchFileSnapshot('../../shared/blocks/golden/window.txt');
});

it('a narrow card swaps the rows and columns of a table', () => {
  const blocks = [numbers(['ms', 'p50', 'p99'], [['all', '1', '2']])];
  const rows = mount(BlockList, { props: { blocks, narrow: true }, global }).findAll('tr');
  expect(rows.map((row) => row.findAll('th, td').map((cell) => cell.text()))).toEqual([
    ['ms', 'all'],
    ['p50', '1'],
    ['p99', '2'],
  ]);
});
