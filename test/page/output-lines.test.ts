import { expect, test } from 'vitest';

import { formatHash, parseHash, type ViewState } from '../../src/page/app/state.ts';
import { filterOutputLines, type OutputLine } from '../../src/page/model/output-lines.ts';

const lines: readonly OutputLine[] = [
  { row: 1, kind: 'output', node: 'api', text: 'Order 7 saved' },
  { row: 2, kind: 'fault', node: '', text: 'f1: killed api' },
  { row: 3, kind: 'process', node: 'api', text: 'api restarts' },
  { row: 4, kind: 'output', node: 'worker', text: 'order 7 failed' },
];

test.each([
  ['', '', [1, 2, 3, 4]],
  ['api', '', [1, 2, 3]],
  ['', ' 7 ORDER ', [1, 2, 4]],
  ['worker', 'saved', [2]],
])('the log of %j with the words %j keeps the faults', (node, query, rows) => {
  expect(filterOutputLines(lines, node, query).map(({ row }) => row)).toEqual(rows);
});

test('a link keeps the filters of the log', () => {
  const view = { tab: 'logs', logNode: 'api1', logFilter: 'a&b=c #' } as const;
  const state: ViewState = {
    run: 0,
    cursor: -1,
    operation: -1,
    from: 0,
    to: 1,
    axis: 'time',
    repeats: false,
    unfolded: false,
    hidden: new Set(),
    filter: '',
    isExpanded: true,
    ...view,
  };
  expect(parseHash(formatHash(state, String), () => -1)).toMatchObject(view);
});
