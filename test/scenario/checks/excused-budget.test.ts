import { expect, it } from 'vitest';

import { parseHistory } from '../../../src/history/index.ts';
import { excuseAnomalies } from '../../../src/scenario/checks/excused-anomalies.ts';

it('does not pass an excused history whose rest is too hard to check', () => {
  const { history } = parseHistory('client,op,value,start,end\n0,write,1,0,1\n1,read,2,2,3');
  const world = { exemptions: { tryExempt: () => true } };
  const first = { verdict: 'violated', operations: [0, 1] };
  const rest = { verdict: 'inconclusive', sentence: 'out of budget' };
  expect(excuseAnomalies(world, 'sequential', history, first, () => rest)).toBe(rest);
});
