import { expect, it } from 'vitest';

import { parseHistory } from '../../../src/history/index.ts';
import { excuseAnomalies } from '../../../src/scenario/checks/excused-anomalies.ts';

it('does not pass an excused history whose rest is too hard to check', () => {
  const { history } = parseHistory('client,op,value,start,end\n0,write,1,0,1\n1,read,2,2,3');
  const world = {
    scenario: { subject: {} },
    exemptions: { apply: () => ({ reason: 'a lost disk' }) },
  };
  const first = { verdict: 'violated', operations: [0, 1] };
  const rest = { verdict: 'inconclusive', sentence: 'out of budget' };
  expect(excuseAnomalies(world, 'sequential', history, first, () => rest)).toBe(rest);
});

it('does not pass a history with more excused anomalies than it checks', () => {
  const reads = Array.from({ length: 300 }, (_, i) => `0,read,2,${2 * i},${2 * i + 1}`);
  const { history } = parseHistory(['client,op,value,start,end', ...reads].join('\n'));
  const world = {
    scenario: { subject: {} },
    exemptions: { apply: () => ({ reason: 'a lost disk' }) },
  };
  let index = 0;
  const check = () => ({ verdict: 'violated', operations: [index++] });
  expect(excuseAnomalies(world, 'sequential', history, check(), check).verdict).toBe(
    'inconclusive',
  );
});

it.each([
  ['holds', { excused: true }],
  ['violated', { verdict: 'violated' }],
])('decides an undecided history without its lost write: %s', (verdict, expected) => {
  const { history } = parseHistory('client,op,value,start,end\n0,write,1,0,1\n1,read,2,2,3');
  const exemptions = [{ reason: 'lost', revise: ({ f }) => (f === 'write' ? 'void' : null) }];
  const world = {
    scenario: { subject: { isBuiltIn: true } },
    exemptions: {
      apply: () => exemptions.pop() ?? null,
      reasons: new Map([['sequential', 'lost']]),
    },
  };
  const check = (rest) => ({
    verdict: rest.operation(0).status === 'fail' ? verdict : 'inconclusive',
  });
  expect(excuseAnomalies(world, 'sequential', history, check(history), check)).toMatchObject(
    expected,
  );
});
