import { expect, it } from 'vitest';

import { formatComparison } from '../../../src/report/diff/comparison-table.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { compileSource, PROTOCOLS, runScenario } from '../../../src/scenario/index.ts';

it('lists a property that passed in one run and is undecided in the other', () => {
  const { scenario } = compileSource('protocol: raft\nduration: 1s\n', 'one.yaml', PROTOCOLS);
  const run = runScenario(scenario, { seed: '1' });
  const withVerdict = (verdict) => ({ ...run, properties: [{ name: 'linearizable', verdict }] });
  const lines = formatComparison([withVerdict('holds'), withVerdict('vacuous')], [], PLAIN);
  expect(lines.filter((line) => line.includes('linearizable'))).toHaveLength(1);
});
