import { wilson } from '../../../src/shared/basics/proportion';
import {
  code,
  facts,
  folded,
  lead,
  list,
  numbers,
  quote,
  section,
  text,
} from '../../../src/shared/blocks/blocks';
import { estimateCell, rateCell } from '../../../src/shared/blocks/cells';

/** Every kind of block except a figure, with text that must stay text. Each renderer has a golden file of it. */
export const SAMPLE = [
  lead({ text: 'Raise <b>\u202ethe\x1b[2J timeouts', tone: 'warn', detail: 'etcd' }),
  text([
    'The first sentence is long enough to need a second line in a narrow terminal.',
    null,
    'It takes 12 ms.',
  ]),
  facts([['Rate', rateCell(wilson(5, 100))]], true),
  facts([
    ['Downtime p99', { text: '412 ms', verdict: { text: 'met', tone: 'good' }, detail: 'limit 500 ms' }],
    false,
    [{ text: 'capped', isMinor: true }, '2'],
  ]),
  numbers(
    ['Run', 'p50', 'p99'],
    [
      [
        'A',
        estimateCell({ value: 201, low: 199, high: 204 }),
        estimateCell({ value: 480, low: 400, high: null }),
      ],
      ['B', '1210.5', 'n/a'],
    ],
    'Downtime, ms',
  ),
  section('Empty', text(null), list([]), quote([])),
  section(
    { text: 'Rollout', detail: 'for etcd.yaml' },
    code('a: 1\nb: 2', 'Step 1 of 2'),
    list(['One note']),
    folded('Evidence', quote([{ text: 'became leader', detail: 'm1.log:7' }])),
  ),
];
